// The checklist that administrators see on a new server, until they have finished or dismissed it.

import { hasLinks } from './page-requests.js';
import { get } from '../api/client.js';
import { focusOn } from '../ui/focus.js';
import { icon } from '../ui/icons.js';
import { lazy } from '../lazy.js';
import { html, nothing } from '../lib/lit-html.js';
import { Remote } from '../api/remote.js';
import { link } from '../route.js';
import { couldUseAccount, hasUsers, isInCluster, isSsoOnly, may } from '../api/session.js';
import { hasUsedSignInLink } from '../sign-in/page.js';
import { t } from '../texts.js';
import { isLoopback } from '../urls/parse.js';
import { createWithOptions } from './omnibox.js';
import { pages } from './pages.js';

/**
 * The browser stores "open" once it has seen the server without links or users, and "closed" when the checklist has
 * ended.
 */
const STORED = 'goto-checklist';

/** @typedef {keyof typeof t.links.checklist.steps} Step */

/** The page on which each step is done, or the function that opens its dialog. */
const ACTIONS = {
  account: async () => (await lazy(() => import('../settings/first-user.js'))).createOwnAccount(),
  link: createWithOptions,
  domain: async () => (await lazy(() => import('../settings/domain-setup.js'))).showHostSetup(),
  import: link('moving'),
  backup: link('settings', { part: 'server' }),
};

const facts = new Remote(loadFacts);

let wasListEmpty = false;

const isOpen = () => may('admin') && localStorage.getItem(STORED) === 'open';

async function loadFacts() {
  const hasAccount = isSsoOnly || !couldUseAccount() || (await hasUsers());
  if (!localStorage.getItem(STORED)) {
    // An empty list can also mean that all links are archived or in the trash.
    const isNew =
      (hasUsedSignInLink() && !hasAccount) ||
      (wasListEmpty && !(await hasLinks({ state: 'binned' })) && !(await hasLinks({ archived: 'true' })));
    if (!isNew) {
      return null;
    }
    localStorage.setItem(STORED, 'open');
  }
  /** @type {[Api.Server, {jobs: Api.Job[]}]} */
  const [{ health, baseUrl, backupDirectory }, { jobs }] = await Promise.all([get('server'), get('jobs')]);
  const found = {
    hasAccount,
    canBackUp: !!backupDirectory,
    hasHost: !isLoopback(new URL(baseUrl).hostname),
    // The preview of an import is a job too. It ends with a message that says that nothing was changed.
    hasImport: jobs.some(
      ({ kind, state, message, rows }) => kind === 'import' && state === 'done' && !message && rows.new > 0,
    ),
    hasBackup:
      jobs.some(({ kind, state }) => kind === 'backup' && state === 'done') ||
      health.some(({ what, state }) => (what === 'backup' || what === 'replica') && state === 'ok'),
  };
  if (stepsOf(found).every(([, isDone]) => isDone)) {
    localStorage.setItem(STORED, 'closed');
  }
  return found;
}

/**
 * Returns the steps, each with whether it is done. A cluster is backed up with the tools of its database.
 *
 * @param {{hasAccount: boolean, hasHost: boolean, hasImport: boolean, hasBackup: boolean}} found
 */
function stepsOf({ hasAccount, hasHost, hasImport, hasBackup }) {
  const done = {
    account: hasAccount,
    link: pages.links.length > 0,
    domain: hasHost,
    import: hasImport,
    backup: hasBackup,
  };
  return /** @type {[Step, boolean][]} */ (Object.entries(done)).filter(
    ([step]) => step !== 'backup' || !isInCluster(),
  );
}

/**
 * Starts the checklist on a server without links or, after a sign-in link, without users. Also reloads the state of its
 * steps.
 */
export function updateChecklist(/** @type {boolean} */ isListEmpty) {
  wasListEmpty = isListEmpty;
  if (isOpen() || (may('admin') && (isListEmpty || hasUsedSignInLink()) && !localStorage.getItem(STORED))) {
    facts.refresh();
  }
}

function dismiss() {
  localStorage.setItem(STORED, 'closed');
  focusOn('#omnibox');
}

export function checklist() {
  if (!facts.value || !isOpen()) {
    return nothing;
  }
  const steps = stepsOf(facts.value);
  return html`<section class="card checklist" aria-labelledby="checklist-title">
    <h2 id="checklist-title">${t.links.checklist.title}
      <span class="soft">${t.links.checklist.progress(steps.filter(([, isDone]) => isDone).length, steps.length)}</span></h2>
    <ol role="list">${steps.map(item)}</ol>
    <button type="button" class="bare icon-only dismiss" aria-label=${t.links.checklist.dismiss} @click=${dismiss}>${icon('close')}</button>
  </section>`;
}

function item(/** @type {[Step, boolean]} */ [step, isDone], /** @type {number} */ index) {
  const needsSetup = step === 'backup' && !facts.value?.canBackUp;
  const { action, reason } = needsSetup ? t.links.checklist.backupSetup : t.links.checklist.steps[step];
  const target = ACTIONS[step];
  const control =
    typeof target === 'string'
      ? html`<a href=${target}>${action}</a>`
      : html`<button type="button" class="bare" @click=${() => target()}>${action}</button>`;
  return html`<li class=${isDone ? 'done' : ''}>
    <span class="mark" aria-hidden="true">${isDone ? icon('check') : index + 1}</span>
    ${isDone ? html`<span class="action">${action}<span class="hidden"> ${t.links.checklist.done}</span></span>` : control}
    <p class="hint">${reason}</p>
  </li>`;
}
