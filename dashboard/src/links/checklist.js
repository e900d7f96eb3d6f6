// The checklist that administrators see on a new server, until they have finished or dismissed it.

import { get } from '../api.js';
import { domainNames } from '../domains.js';
import { focusOn } from '../focus.js';
import { icon } from '../icons.js';
import { html, nothing } from '../lib/lit-html.js';
import { Remote } from '../remote.js';
import { link } from '../route.js';
import { isInCluster, may } from '../session.js';
import { t } from '../texts.js';
import { createWithOptions } from './omnibox.js';
import { pages } from './pages.js';

/** The browser stores "open" once it has seen the server without links, and "closed" when the checklist has ended. */
const STORED = 'goto-checklist';

/** @typedef {keyof typeof t.links.checklist.steps} Step */

/** The pages on which the steps are done. The first link is created in a dialog instead. */
const PAGES = {
  link: null,
  domain: link('settings', { part: 'domains', new: true }),
  import: link('moving'),
  backup: link('settings', { part: 'jobs' }),
};

const facts = new Remote(loadFacts);

const isOpen = () => may('admin') && localStorage.getItem(STORED) === 'open';

async function loadFacts() {
  if (!localStorage.getItem(STORED)) {
    // An empty list can also mean that all links are in the trash.
    const { links } = await get('links', { state: 'binned', limit: 1 });
    if (links.length > 0) {
      return null;
    }
    localStorage.setItem(STORED, 'open');
  }
  /** @type {[import('../settings/server-info.js').ServerInfo, {jobs: import('../types.js').Job[]}]} */
  const [{ health, settings, backupDirectory }, { jobs }] = await Promise.all([get('server'), get('jobs')]);
  const found = {
    canBackUp: !!backupDirectory,
    hasHost: settings.some(({ name, isDefault }) => name === 'host' && !isDefault),
    // The preview of an import is a job too. It ends with a message that says that nothing was changed.
    hasImport: jobs.some(({ kind, state, message, rows }) => kind === 'import' && state === 'done' && !message && rows.new > 0),
    hasBackup:
      jobs.some(({ kind, state }) => kind === 'backup' && state === 'done') ||
      health.some(({ what, state }) => what === 'backup' && state === 'ok'),
  };
  if (stepsOf(found).every(([, isDone]) => isDone)) {
    localStorage.setItem(STORED, 'closed');
  }
  return found;
}

/**
 * Returns the steps, each with whether it is done. A cluster is backed up with the tools of its database.
 *
 * @param {{hasHost: boolean, hasImport: boolean, hasBackup: boolean}} found
 */
function stepsOf({ hasHost, hasImport, hasBackup }) {
  const done = { link: pages.links.length > 0, domain: hasHost || domainNames().length > 0, import: hasImport, backup: hasBackup };
  return /** @type {[Step, boolean][]} */ (Object.entries(done)).filter(([step]) => step !== 'backup' || !isInCluster());
}

/** Starts the checklist if the server has no links, and reloads the state of its steps. */
export function updateChecklist(/** @type {boolean} */ isListEmpty) {
  if (isOpen() || (may('admin') && isListEmpty && !localStorage.getItem(STORED))) {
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
  const page = PAGES[step];
  const control = page
    ? html`<a href=${page}>${action}</a>`
    : html`<button type="button" class="bare" @click=${createWithOptions}>${action}</button>`;
  return html`<li class=${isDone ? 'done' : ''}>
    <span class="mark" aria-hidden="true">${isDone ? icon('check') : index + 1}</span>
    ${isDone ? html`<span class="action">${action}<span class="hidden"> ${t.links.checklist.done}</span></span>` : control}
    <p class="hint">${reason}</p>
  </li>`;
}
