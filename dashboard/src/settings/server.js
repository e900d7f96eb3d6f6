// The server page: optional features, backup, health checks and configuration.

import { html, nothing } from '../lib/lit-html.js';
import { link } from '../route.js';
import { moment, readable } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { hasFeature, refreshFeatures } from '../api/session.js';
import { Remote } from '../api/remote.js';
import { technicalDetails } from '../ui/states.js';
import { t } from '../texts.js';
import { followJobs, leaveJobs, refreshJobs } from '../transfer/jobs.js';
import { backupCard } from './backup.js';
import { card, facts, item, items } from './cards.js';
import { featuresCard } from './features.js';
import { serverInfo } from './server-info.js';
import { readableUrl } from '../urls/international.js';

/**
 * @typedef {Api.Server} ServerInfo
 * @typedef {ServerInfo['health'][number]} Check
 */

/** @type {Record<string, string>} */
const SUBJECTS = t.settings.server.subjects;

const features = new Remote(refreshFeatures);

const { translation } = t.settings.server;

const translated = (/** @type {Check} */ { what, state }) => translation.check(what, state, hasFeature('clicks'));

const inEnglish = (/** @type {string} */ words) => words && html`<span lang="en">${words}</span>`;

/** The order in which health checks are listed, with problems first. */
const ORDER = ['error', 'warning', 'ok'];

/**
 * Maps a health check to the settings page where the user can fix the problem that it reports.
 * @type {Record<string, 'domains' | 'webhooks'>}
 */
const HELP = { certificates: 'domains', webhooks: 'webhooks' };

const subjectOf = (/** @type {Check} */ { what }) => SUBJECTS[what] ?? what;

function checkRow(/** @type {Check} */ check) {
  const { what, state, words } = check;
  const part = HELP[what];
  const help = part && state !== 'ok' && html`<a href=${link('settings', { part })}>${t.settings.parts[part]}</a>`;
  return item({
    title: html`<strong>${subjectOf(check)}</strong>`,
    details: facts(translated(check) || inEnglish(words), help),
    actions: html`<span class="badge ${{ ok: 'good', warning: 'warning', error: 'bad' }[state]}"
      >${icon(state === 'ok' ? 'check' : 'warning')}${t.settings.server.states[state]}</span>`,
  });
}

const settingRow = (/** @type {ServerInfo['settings'][number]} */ { name, flag, value, isDefault, words }) =>
  item({
    title: html`<code>${flag}</code> ${isDefault ? html`<span class="badge">${t.settings.server.isDefault}</span>` : nothing}`,
    details: facts(translation.settings[name] ?? inEnglish(words)),
    actions: value
      ? html`<code class="setting-value">${value}</code>`
      : html`<span class="soft">${t.settings.server.notSet}</span>`,
  });

const originals = (/** @type {string[]} */ lines) =>
  lines.length > 0 ? html`<div class="card-foot">${technicalDetails(...lines)}</div>` : nothing;

/** Renders health checks, followed by the server's own messages if they are translated. */
const checkList = (/** @type {Check[]} */ checks) =>
  html`${items(checks.map(checkRow))}${originals(checks.filter(translated).map((check) => `${check.what}: ${check.words}`))}`;

function content(/** @type {ServerInfo} */ server) {
  const { baseUrl, version, startedAt, health, settings } = server;
  const texts = t.settings.server;
  const checks = health.toSorted((a, b) => ORDER.indexOf(a.state) - ORDER.indexOf(b.state));
  return html`<dl class="card server-facts">
      <div><dt>${texts.url}</dt><dd>${readable(readableUrl(baseUrl))}</dd></div>
      <div><dt>${texts.version}</dt><dd>${version}</dd></div>
      <div><dt>${texts.since}</dt><dd>${moment(startedAt)}</dd></div>
    </dl>
    ${featuresCard(server)} ${backupCard(server)}
    ${card(
      {
        id: 'health',
        title: texts.health,
        about: checks.every(({ state }) => state === 'ok') ? texts.healthy : texts.unhealthy,
      },
      checkList(checks),
    )}
    ${card(
      { id: 'configuration', title: texts.settings, about: texts.settingsText },
      html`${items(settings.map(settingRow))}${originals(settings.filter(({ name }) => name in translation.settings).map(({ flag, words }) => `${flag}: ${words}`))}`,
    )}`;
}

/** @type {import('./view.js').Part} */
export const serverPart = {
  icon: 'server',
  permission: 'admin',
  // A finished backup changes the server's status.
  show() {
    features.refresh();
    followJobs(() => serverInfo.refresh());
  },
  refresh() {
    features.refresh();
    serverInfo.refresh();
    void refreshJobs();
  },
  leave: leaveJobs,
  render: () => serverInfo.show(content),
};
