// The steps of the checklist of a new server.

import { get } from '../api/client.js';
import { defaultHost, domainNames } from '../api/domains.js';
import { focusOn } from '../ui/focus.js';
import { icon } from '../ui/icons.js';
import { lazy } from '../lazy.js';
import { html } from '../lib/lit-html.js';
import { link } from '../route.js';
import { stateOf } from '../settings/feature-states.js';
import { t } from '../texts.js';
import { isLoopback } from '../urls/parse.js';
import { createWithOptions } from './omnibox.js';
import { pages } from './pages.js';

const texts = t.settings.checklist;

/** @typedef {keyof typeof texts.steps} Step */

/** The page on which each step is done, or the function that opens its dialog. */
const ACTIONS = {
  account: async () => (await lazy(() => import('../settings/first-user.js'))).createOwnAccount(),
  link: createWithOptions,
  domain: async () => (await lazy(() => import('../settings/setup-dialog.js'))).showFeatureSetup('domain'),
  import: link('moving'),
  backup: link('settings', { part: 'server' }),
};

/** Returns a function that renders the steps. */
export async function loadSteps(/** @type {boolean} */ hasAccount, /** @type {() => void} */ close) {
  /** @type {[Api.Server, {jobs: Api.Job[]}]} */
  const [server, { jobs }] = await Promise.all([get('server'), get('jobs')]);
  const found = {
    hasAccount,
    // HTTPS is not required, because a name such as go cannot have it.
    hasHost: !isLoopback(new URL(server.baseUrl).hostname),
    // A preview and a restore are import jobs too.
    hasImport: jobs.some(
      ({ kind, state, dryRun, what, rows }) =>
        kind === 'import' && state === 'done' && !dryRun && what !== 'the backup' && rows.new > 0,
    ),
    backups: stateOf(server, 'backups'),
  };
  if (stepsOf(found).every(([, isDone]) => isDone)) {
    close();
  }
  return () => card(stepsOf(found), close);
}

/**
 * Returns the steps, each with whether it is done. Backups that the server cannot see have no step.
 *
 * @param {{hasAccount: boolean, hasHost: boolean, hasImport: boolean, backups: import('../settings/feature-states.js').State}} found
 */
function stepsOf({ hasAccount, hasHost, hasImport, backups }) {
  const done = {
    account: hasAccount,
    link: pages.links.length > 0,
    domain: hasHost,
    import: hasImport,
    backup: backups === 'on',
  };
  return /** @type {[Step, boolean][]} */ (Object.entries(done)).filter(
    ([step]) => step !== 'backup' || backups !== 'external',
  );
}

/**
 * @param {[Step, boolean][]} steps
 * @param {() => void} close
 */
function card(steps, close) {
  const dismiss = () => {
    close();
    focusOn('#omnibox');
  };
  return html`<section class="card checklist" aria-labelledby="checklist-title">
    <h2 id="checklist-title">${texts.title}
      <span class="soft">${texts.progress(steps.filter(([, isDone]) => isDone).length, steps.length)}</span></h2>
    <ol role="list">${steps.map(item)}</ol>
    <button type="button" class="bare icon-only dismiss" aria-label=${texts.dismiss} @click=${dismiss}>${icon('close')}</button>
  </section>`;
}

function item(/** @type {[Step, boolean]} */ [step, isDone], /** @type {number} */ index) {
  const lacksOnlyHost = step === 'domain' && !isDone && domainNames().length > 0;
  const { action, reason } = lacksOnlyHost
    ? { action: t.settings.dns.setUpDefault, reason: texts.localDefault(defaultHost()) }
    : texts.steps[step];
  const target = ACTIONS[step];
  const control =
    typeof target === 'string'
      ? html`<a href=${target}>${action}</a>`
      : html`<button type="button" class="bare" @click=${() => target()}>${action}</button>`;
  return html`<li class=${isDone ? 'done' : ''}>
    <span class="mark" aria-hidden="true">${isDone ? icon('check') : index + 1}</span>
    ${isDone ? html`<span class="action">${action}<span class="hidden"> ${texts.done}</span></span>` : control}
    <p class="hint">${reason}</p>
  </li>`;
}
