// The home page of signed-in users, which finds a link and follows it. The link list is for managing links instead.

import { html, nothing } from './lib/lit-html.js';
import { live } from './lib/directives/live.js';
import { get } from './api/client.js';
import { otherCodeLabels } from './api/code-reference.js';
import { DEFAULT_DOMAIN } from './api/domains.js';
import { focusOn } from './ui/focus.js';
import { listOf, readable } from './ui/format.js';
import { icon } from './ui/icons.js';
import { redraw } from './ui/redraw.js';
import { Remote } from './api/remote.js';
import { change, go, link, route } from './route.js';
import { limitOf, may } from './api/permissions.js';
import { shortLinkText } from './ui/short-link.js';
import { empty } from './ui/states.js';
import { t } from './texts.js';
import { readableUrl } from './urls/international.js';
import { unlessLimited } from './ui/limits.js';

/**
 * @typedef {Api.Link} Link
 * @typedef {{url: string, link: Link}} Entry a link and the URL to open, which can have a path after the code
 * @typedef {{search: string, links: Entry[], similar: Entry[], freeCode: Api.Lookup['freeCode']}} Found
 */

const LIMIT = 12;
const PAUSE_MILLIS = 80;

let text = '';
let domain = /** @type {string | null} */ (null);
let timer = 0;

/** @type {Remote<Found>} */
const found = new Remote(async () => {
  const search = text.trim();
  const [lookup, page] = await Promise.all([
    search ? get('lookup', { text: search, domain }) : null,
    get('links', { search, domain, state: 'active', order: 'visits', limit: LIMIT, partialUrl: true }),
  ]);
  const matches = lookup?.matches ?? [];
  const listed = page.links.map((each) => ({ url: each.shortUrl, link: each }));
  // What redirects comes first, however few clicks it has. Several words are more likely a title than a path.
  const links = /\s/.test(search)
    ? [...listed, ...without(matches, listed)]
    : [...matches, ...without(listed, matches)];
  return { search, links, similar: without(lookup?.suggestions ?? [], links), freeCode: lookup?.freeCode };
});

const without = (/** @type {Entry[]} */ entries, /** @type {Entry[]} */ shown) =>
  entries.filter((entry) => !shown.some((other) => other.link.shortUrl === entry.link.shortUrl));

/**
 * Loads the links. On a new server there is nothing to find, so an administrator goes on to the list and its checklist.
 */
async function load() {
  await found.load();
  if (
    may('admin') &&
    !domain &&
    !text &&
    found.value?.search === '' &&
    found.value.links.length === 0 &&
    route().name === 'home'
  ) {
    go(link('links'), { replace: true });
  }
}

function type(/** @type {Event} */ event) {
  text = /** @type {HTMLInputElement} */ (event.target).value;
  clearTimeout(timer);
  timer = window.setTimeout(() => change({ search: text.trim() }, { replace: true }), PAUSE_MILLIS);
  redraw();
}

/** Follows the first result. If there is none, it moves on to the suggestions or to creating the link. */
async function submit(/** @type {SubmitEvent} */ event) {
  event.preventDefault();
  const search = text.trim();
  clearTimeout(timer);
  await found.load();
  if (!search || found.value?.search !== search) {
    return;
  }
  const [first] = found.value.links;
  const offer = creation(found.value);
  if (first) {
    location.assign(first.url);
  } else if (found.value.similar.length > 0) {
    focusOn('.home li a');
  } else if (offer && may('create')) {
    go(offer.url);
  }
}

/** Moves the focus between the search box and the results with the arrow keys. */
function move(/** @type {KeyboardEvent} */ event) {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  const stops = /** @type {HTMLElement[]} */ ([...document.querySelectorAll('#home-search, .home li a')]);
  const next = step && stops[stops.indexOf(/** @type {HTMLElement} */ (event.target)) + step];
  if (next) {
    event.preventDefault();
    next.focus();
  }
}

/** Returns the offer to shorten a URL, to create a free code or to create any link, if there is one. */
function creation(/** @type {Found} */ { search, links, freeCode }) {
  if (freeCode) {
    const { shortCode: code, domain: name } = freeCode;
    const label = shortLinkText(name === DEFAULT_DOMAIN || name === domain ? null : name, code);
    return {
      label: t.home.create(label),
      url: link('links', { new: 1, code, domain: name === DEFAULT_DOMAIN ? domain : name }),
    };
  }
  const query = /^https?:\/\//i.test(search) ? { url: search } : { new: 1 };
  return !search || links.length === 0 ? { label: t.links.create, url: link('links', query) } : null;
}

function otherCodes(/** @type {Link} */ each) {
  const codes = otherCodeLabels(each);
  return codes.length > 0 ? html` <bdi class="soft">${t.links.otherCodes(listOf(codes))}</bdi>` : nothing;
}

/** Returns the part of an entry's URL after its code, such as "/ABC-1". */
function restOf(/** @type {Entry} */ { url, link: { shortUrl } }) {
  const prefix = new URL(shortUrl).href;
  return url.toLowerCase().startsWith(`${prefix.toLowerCase()}/`)
    ? readableUrl(url).slice(readableUrl(prefix).length)
    : '';
}

function row(/** @type {Entry} */ entry) {
  const each = entry.link;
  return html`<li><a href=${entry.url}>
    <span><strong><bdi>${shortLinkText(each.domain === domain ? null : each.domain, each.shortCode)}${restOf(entry)}</bdi></strong>${otherCodes(each)}</span>
    <bdi class="soft">${each.title || readable(each.longUrl)}</bdi></a></li>`;
}

const section = (/** @type {string} */ heading, /** @type {Entry[]} */ entries) =>
  entries.length > 0 ? html`<h2>${heading}</h2><ul class="card">${entries.map(row)}</ul>` : nothing;

function results(/** @type {Found} */ result) {
  const { search, links, similar } = result;
  const offer = creation(result);
  const isEmpty = links.length + similar.length === 0;
  const create = offer
    ? unlessLimited(
        limitOf('create'),
        offer.label,
        html`<a class="button ${isEmpty ? '' : 'quiet'}" href=${offer.url}>${icon('add')}${offer.label}</a>`,
      )
    : nothing;
  if (isEmpty) {
    return html`<div class="card" role="status">${empty(search ? t.links.nothingFound : t.links.none, create, 'search')}</div>`;
  }
  return html`${search ? nothing : create} ${section(search ? t.home.results : t.home.mostUsed, links)}
    ${links.length > 0 ? html`<a href=${link('links', { search, order: 'clicks' })}>${t.links.showAll}</a>` : nothing}
    ${section(t.home.similar, similar)} ${search ? create : nothing}`;
}

/** @type {import('./main.js').View} */
export const homeView = {
  title: () => t.home.title,

  show(query) {
    if (!may('read')) {
      go(link('links'), { replace: true });
      return;
    }
    domain = query.get('domain');
    const search = query.get('search') ?? '';
    text = text.trim() === search ? text : search;
    void load();
    if (!document.querySelector('.home')) {
      focusOn('#home-search');
    }
  },

  render: () => html`<div class="home" @keydown=${move}>
    <h1>${t.home.title}</h1>
    <form class="omnibox" role="search" @submit=${submit}><div class="controls"><span class="entry">${icon('search')}<input id="home-search"
      type="search" .value=${live(text)} @input=${type} aria-label=${t.home.search} placeholder=${t.home.search} maxlength="255"
      enterkeyhint="go" autocomplete="off" autocapitalize="off" spellcheck="false"></span></div></form>
    ${found.show(results)}
  </div>`,

  refresh: () => found.refresh(),

  leave: () => clearTimeout(timer),
};
