// The entry point of the dashboard. It restores the session and renders the View that the URL selects.

import { html, nothing } from './lib/lit-html.js';
import { route, onRouteChange, go, link, selectedDomain, selector } from './route.js';
import { brand, siteName } from './ui/brand.js';
import { allDomains } from './api/domains.js';
import { domainSwitcher } from './domain-switcher.js';
import { icon } from './ui/icons.js';
import { forgetInvitation, hasInvitation, invitationView, loadInvitation } from './sign-in/invitation.js';
import { initial } from './ui/labels.js';
import { lazy } from './lazy.js';
import { menu, SEPARATOR } from './ui/menu.js';
import { useShortcuts } from './ui/shortcuts.js';
import { linksView } from './link-list/view.js';
import { onRedraw, redraw } from './ui/redraw.js';
import { render } from './ui/render.js';
import {
  checkSession,
  currentInterruption,
  onInterruption,
  onPermissionsChange,
  resume,
  sessionFailure,
  signOut,
  currentUser,
} from './api/session.js';
import { may } from './api/permissions.js';
import { signInView, takeToken } from './sign-in/page.js';
import { showLockScreen } from './sign-in/lock-screen.js';
import { closeSignOnTab, takeSignOnError } from './sign-in/single-sign-on.js';
import { onStale } from './api/stale.js';
import { empty, failed, loading } from './ui/states.js';
import { language, t } from './texts.js';
import { toastError, toastRegion } from './ui/toasts.js';
import { languageItems } from './ui/language-menu.js';

/**
 * @typedef {object} View
 * @property {() => string} title
 * @property {(query: URLSearchParams) => void} show called when the view opens and whenever its parameters change
 * @property {() => import('./lib/lit-html.js').TemplateResult} render
 * @property {() => import('./ui/shortcuts.js').Key[]} [keys]
 * @property {() => void} refresh reloads the data in the background
 * @property {() => void} [leave] stops the view's requests and timers
 */

/** The views that are loaded. The link list is part of the initial load. @type {Record<string, View | undefined>} */
const views = { links: linksView };

/** Views that load on demand, or once the browser is idle. @type {Record<string, () => Promise<View>>} */
const LAZY_VIEWS = {
  home: async () => (await import('./home.js')).homeView,
  link: async () => (await import('./link-page/view.js')).linkView,
  statistics: async () => (await import('./statistics/view.js')).statisticsView,
  moving: async () => (await import('./transfer/view.js')).transferView,
  shared: async () => (await import('./statistics/shared.js')).sharedView,
  visit: async () => (await import('./sign-in/visit.js')).visitView,
  settings: async () => (await import('./settings/view.js')).settingsView,
};

/** @type {unknown} */
let loadingFailure = null;

/** The navigation entries: the view and its icon. */
const SECTIONS = /** @type {const} */ ([
  ['links', 'links'],
  ['statistics', 'chart'],
  ['settings', 'settings'],
]);

const root = /** @type {HTMLElement} */ (document.getElementById('app'));

/** Whether this browser's network may not reach the dashboard, so that the page can only show shared statistics. */
const isVisitor = document.body.dataset['visitor'] === 'true';

let isReady = false;
let shown = '';

/** Whether the lock screen is in place of the dashboard, which then neither renders nor follows the URL. */
let isLocked = false;

function currentView() {
  return hasInvitation() || isLocked ? undefined : views[route().name];
}

/** Whether the route is a page of shared statistics, which needs no session and has no navigation. */
const isPublic = () => route().name === 'shared';

/** Returns the URL of the statistics. If the list is filtered by one tag, they are for the same links. */
function statisticsUrl() {
  const { name, query } = route();
  const tags = name === 'links' ? query.getAll('tag') : [];
  return link('statistics', { tag: tags.length === 1 && tags[0] });
}

function shell() {
  const view = currentView();
  const name = { link: 'links', moving: 'settings' }[route().name] ?? route().name;
  return html`<a class="skip" href="#main" @click=${skip}>${t.common.skip}</a>
    <header class="bar">
      <a class="brand" href=${link('links')}>${brand()}</a>
      ${domainSwitcher()}
      <nav aria-label=${t.common.sections}>
        ${SECTIONS.map(
          ([section, picture]) =>
            html`<a href=${section === 'statistics' ? statisticsUrl() : link(section)} aria-current=${section === name ? 'page' : nothing}
              >${icon(picture)}<span>${t.sections[section]}</span></a>`,
        )}
      </nav>
      ${account()}
    </header>
    <main id="main" tabindex="-1">${view ? view.render() : withoutView()}</main>
    ${toastRegion()}`;
}

function withoutView() {
  if (loadingFailure) {
    return failed(loadingFailure, () => location.reload());
  }
  return route().name in LAZY_VIEWS ? loading() : empty(t.common.notFound, nothing, 'search');
}

function account() {
  const name = currentUser()?.name ?? '';
  const content = html`${initial(name)}<bdi>${name}</bdi>${icon('expand')}`;
  return menu(
    { id: 'account-menu', label: t.common.labelled(t.session.account, name), content, classes: 'bare account' },
    () => [
      { label: t.session.manage, icon: 'user', href: link('settings') },
      currentUser()?.signedInBy !== 'proxy' && {
        label: t.session.signOut,
        icon: 'signOut',
        run: () => signOut().catch(toastError),
      },
      SEPARATOR,
      ...languageItems(),
    ],
  );
}

function skip(/** @type {Event} */ event) {
  event.preventDefault();
  document.getElementById('main')?.focus();
}

function page() {
  const failure = sessionFailure();
  if (!isReady) {
    return html`<main id="main">${loading()}</main>`;
  }
  if (hasInvitation()) {
    return html`${invitationView.render()}${toastRegion()}`;
  }
  if (isPublic()) {
    return currentView()?.render() ?? html`<main id="main">${withoutView()}</main>`;
  }
  if (isVisitor) {
    return html`<main id="main">${empty(t.common.otherNetwork, nothing, 'search')}</main>`;
  }
  if (failure) {
    return html`<main id="main">${failed(failure, resume)}</main>`;
  }
  return currentUser() ? shell() : html`${signInView.render()}${toastRegion()}`;
}

const entryView = () => (hasInvitation() ? invitationView : signInView);

function lock(/** @type {Promise<void>} */ ended) {
  isLocked = true;
  const restore = showLockScreen(root, () => entryView().render());
  void ended.then(() => {
    isLocked = false;
    forgetInvitation();
    restore();
    redraw();
  });
}

// Shared statistics need no session.
onInterruption((ended) => isPublic() || lock(ended));

onRedraw(() => {
  if (!isLocked) {
    render(page(), root);
  }
  const entry = isVisitor ? null : entryView();
  const view = isLocked || hasInvitation() || !(currentUser() || isPublic()) ? entry : currentView();
  document.title = `${view?.title() ?? t.common.notFound} · ${siteName}`;
});

document.documentElement.lang = language;
if (!isVisitor) {
  await loadInvitation();
  await takeToken();
  await resume();
  takeSignOnError();
  closeSignOnTab();
}
isReady = true;

/** Views are preloaded while the browser is idle. A failed preload is only reported when the view is opened. */
const whenIdle = globalThis.requestIdleCallback ?? ((/** @type {() => void} */ run) => setTimeout(run, 1_000));

async function load(/** @type {string} */ name) {
  const view = await lazy(async () => LAZY_VIEWS[name]?.());
  views[name] ??= view;
}

function refreshDomains() {
  if (may('read') && !isPublic()) {
    allDomains.refresh();
  }
}

function refreshPermissions() {
  if (!isPublic()) {
    void checkSession();
  }
}

/** Opens the view for a route. When the view changes, the focus moves to the main content for screen readers. */
async function open(/** @type {import('./route.js').Route} */ { name, query }) {
  if (currentInterruption() && isLocked === isPublic()) {
    location.reload(); // The user has gone from the lock screen to shared statistics, or the other way.
    return;
  }
  if (isLocked || hasInvitation() || (!currentUser() && !isPublic())) {
    redraw();
    return;
  }
  if (name !== 'visit' && selectedDomain() && currentUser()?.domains?.includes(selectedDomain()) === false) {
    // The URL selects a domain that this user lacks.
    query.delete(selector({ name, query }));
    go(link(name, query, ''), { replace: true });
    return;
  }
  if (shown !== name) {
    views[shown]?.leave?.();
    if (shown) {
      refreshPermissions();
      scrollTo(0, 0);
      document.getElementById('main')?.focus({ preventScroll: true });
    }
    shown = name;
    refreshDomains();
  }
  if (!views[name]) {
    loadingFailure = null;
    redraw();
    try {
      await load(name);
    } catch (error) {
      loadingFailure = error;
    }
    if (route().name !== name) {
      return;
    }
    query = route().query;
  }
  views[name]?.show(query);
  redraw();
  const missing = Object.keys(LAZY_VIEWS).filter((each) => !views[each]);
  if (missing.length > 0 && !isPublic()) {
    whenIdle(() => void Promise.allSettled(missing.map(load)));
  }
}

onRouteChange((now) => void open(now));
onPermissionsChange(() => {
  refreshDomains();
  void open(route());
});
onStale(() => {
  if (isLocked) {
    void checkSession();
  } else if (currentUser() || isPublic()) {
    refreshPermissions();
    refreshDomains();
    currentView()?.refresh();
  }
});

useShortcuts(
  [
    { key: 'l', label: t.sections.links, press: () => go(link('links')) },
    { key: 's', label: t.sections.statistics, press: () => go(statisticsUrl()) },
  ],
  () => currentView()?.keys?.() ?? [],
);
