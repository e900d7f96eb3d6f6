// Imitates how the translators of browsers change a page. The "translation" of a text is the text in upper case.

/** @typedef {'Chrome' | 'Edge' | 'Safari' | 'Firefox' | 'a translator that copies elements'} Translator */

/**
 * Runs in the page. It translates the page, and then every text that appears.
 *
 * @param {Translator} name
 */
export function startTranslator(name) {
  /** @type {(() => void)[]} */
  const undo = [];
  const isText = (/** @type {Node} */ node) => node instanceof Text;
  const isNew = (/** @type {Text} */ { data }) => /[a-z\d]/.test(data) && !data.endsWith('\u2060');
  const textsOf = (/** @type {Element} */ parent) => [...parent.childNodes].filter(isText).filter(isNew);
  // The invisible last character marks a number as translated too.
  const translate = (/** @type {Text[]} */ ...texts) => `${texts.map(({ data }) => data.toUpperCase()).join('')}\u2060`;

  function font(/** @type {(Node | string)[]} */ ...content) {
    const element = document.createElement('font');
    element.append(...content);
    return element;
  }

  function replace(/** @type {Text} */ text, /** @type {ChildNode} */ translation) {
    const { data } = text;
    text.before(translation);
    text.remove();
    undo.push(() => translation.replaceWith(Object.assign(text, { data })));
  }

  /** @type {Record<Translator, (parent: Element) => void>} */
  const styles = {
    // Merges the texts into nested font elements, and changes the order of inline elements.
    Chrome(parent) {
      parent.normalize();
      const texts = textsOf(parent);
      texts.forEach((text, index) => replace(text, font(font(index === 0 ? translate(...texts) : ''))));
      parent.prepend(...parent.querySelectorAll(':scope > :is(strong, bdi, span)'));
    },
    // Changes texts in place, and wraps mixed content in a font element.
    Edge(parent) {
      textsOf(parent).forEach((text) => (text.data = translate(text)));
      if (parent.children.length > 0) {
        parent.append(font(...parent.childNodes));
      }
    },
    Safari: (parent) => textsOf(parent).forEach((text) => replace(text, new Text(translate(text)))),
    // Removes all children, and puts them back without the comments.
    Firefox(parent) {
      const children = [...parent.childNodes];
      children.forEach((child) => child.remove());
      children
        .filter(isText)
        .filter(isNew)
        .forEach((text) => (text.data = translate(text)));
      parent.append(...children.filter((child) => !(child instanceof Comment)));
    },
    'a translator that copies elements'(parent) {
      styles.Safari(parent);
      parent.querySelectorAll(':scope > :not(svg)').forEach((child) => child.replaceWith(child.cloneNode(true)));
    },
  };

  function run() {
    for (const element of document.body.querySelectorAll(':not(noscript, textarea)')) {
      if (element instanceof HTMLElement && element.translate && textsOf(element).length > 0) {
        translator.count++;
        styles[name](element);
      }
    }
  }

  const observer = new MutationObserver(run);
  const translator = {
    count: 0,
    showOriginal() {
      observer.disconnect();
      undo.splice(0).forEach((step) => step());
    },
  };
  observer.observe(document.body, { subtree: true, childList: true, characterData: true });
  run();
  return translator;
}
