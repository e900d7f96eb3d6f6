// Renders templates into a page that the browser may have translated.

import { render as renderLit } from '../lib/lit-html.js';

/** The elements across which a translator can move words. */
const INLINE = 'a, b, bdi, button, code, em, font, kbd, label, small, span, strong, time';

/** lit-html reads one of these from a marker comment before it changes any content. */
const TRAPS = ['parentNode', 'nextSibling'];

/** @type {WeakMap<Node, Node[]>} */
const originalChildren = new WeakMap();
/** @type {WeakMap<Node, string | null>} */
const originalText = new WeakMap();

const observer = new MutationObserver(remember);
let depth = 0;
let isTranslated = false;
let focused = document.activeElement;

addEventListener('focusin', () => (focused = document.activeElement));
addEventListener('focusout', () => setTimeout(() => (focused = document.activeElement)));

export function render(/** @type {unknown} */ content, /** @type {HTMLElement} */ container) {
  if (depth === 0) {
    remember(observer.takeRecords());
  }
  depth++;
  try {
    renderLit(content, container);
  } finally {
    depth--;
    renewTexts();
    observer.observe(container, { subtree: true, childList: true, characterDataOldValue: true });
  }
}

/** Replaces the changed text nodes, because a translator can restore their old values. */
function renewTexts() {
  observer
    .takeRecords()
    .forEach(({ target }) => isTranslated && target instanceof Text && target.replaceWith(target.data));
  observer.takeRecords();
}

function remember(/** @type {MutationRecord[]} */ records) {
  /** @type {Map<Node, Node[]>} */
  const before = new Map();
  const changed = new Set();
  for (const { target, addedNodes, removedNodes, previousSibling } of records.toReversed()) {
    const added = [...addedNodes];
    const children = (before.get(target) ?? [...target.childNodes]).filter((node) => !added.includes(node));
    children.splice(previousSibling ? children.indexOf(previousSibling) + 1 : 0, 0, ...removedNodes);
    before.set(target, children);
  }
  for (const { target, addedNodes, removedNodes, oldValue } of records) {
    if (target instanceof Text) {
      originalText.set(target, originalText.get(target) ?? oldValue);
      changed.add(target.parentElement);
    } else if ([...addedNodes, ...removedNodes].some((node) => node.textContent || node instanceof Comment)) {
      originalChildren.set(target, originalChildren.get(target) ?? before.get(target) ?? []);
      changed.add(target);
    }
  }
  new Set([...changed].map((each) => each?.closest(`:not(${INLINE})`))).forEach((block) => block && guard(block));
  if (records.some(({ removedNodes }) => [...removedNodes].some((node) => node.contains(focused)))) {
    refocus();
  }
}

/** Returns a node and its original inline content. @returns {Node[]} */
const phrase = (/** @type {Node} */ node) => [
  node,
  ...(originalChildren.get(node) ?? [...node.childNodes])
    .filter((child) => !(child instanceof Element) || child.matches(INLINE))
    .flatMap(phrase),
];

/** Returns whether a child element was dropped or copied. A copy gets no events and no updates. */
function isBroken(/** @type {Node} */ parent) {
  const elements = originalChildren.get(parent)?.filter((node) => node instanceof Element);
  return elements?.some(
    (element) =>
      element.parentElement?.closest(':not(font)') !== parent ||
      [...element.parentElement.children].some((each) => each.tagName === element.tagName && !elements.includes(each)),
  );
}

/** Restores a block as soon as lit-html is about to change it. */
function guard(/** @type {HTMLElement} */ block) {
  isTranslated = true;
  const nodes = phrase(block);
  if (block.translate && nodes.some(isBroken)) {
    block.translate = false;
    restore(block);
    return;
  }
  for (const marker of nodes.filter((node) => node instanceof Comment)) {
    for (const name of TRAPS) {
      const get = () => {
        if (depth > 0) {
          restore(block);
        }
        return Reflect.get(Node.prototype, name, marker);
      };
      Object.defineProperty(marker, name, { get, configurable: true });
    }
  }
}

function restore(/** @type {HTMLElement} */ block) {
  renewTexts();
  const nodes = phrase(block);
  const hadFocus = block.contains(document.activeElement);
  nodes.forEach((node) => TRAPS.forEach((name) => Reflect.deleteProperty(node, name)));
  for (const node of nodes) {
    const children = originalChildren.get(node);
    if (children) {
      // Elements stay in place if possible, because moving one resets its state.
      [...node.childNodes].forEach((child) => (child instanceof Element && children.includes(child)) || child.remove());
      children.forEach(
        (child, at) => node.childNodes[at] === child || node.insertBefore(child, node.childNodes[at] ?? null),
      );
    } else if (originalText.has(node)) {
      node.nodeValue = originalText.get(node) ?? '';
    }
    originalChildren.delete(node);
    originalText.delete(node);
  }
  observer.takeRecords();
  if (hadFocus) {
    refocus();
  }
}

const refocus = () => /** @type {HTMLElement | null} */ (focused)?.focus({ preventScroll: true });
