// The card that lists the optional features on the server page.

import { html, nothing } from '../lib/lit-html.js';
import { isInCluster } from '../api/session.js';
import { icon } from '../ui/icons.js';
import { redraw } from '../ui/redraw.js';
import { t } from '../texts.js';
import { card, facts, item, items } from './cards.js';
import { canTurnOn, dismissBackupAdvice, downloadFailure, offerOf, stateOf } from './feature-states.js';
import { FEATURES } from './setup-choices.js';
import { showFeatureSetup } from './setup-dialog.js';

/** @typedef {import('./setup-choices.js').Feature} Feature */

const texts = t.settings.features;

function backupAdviceButton(/** @type {boolean} */ isDismissed) {
  const toggle = () => {
    dismissBackupAdvice(!isDismissed);
    redraw();
  };
  return html`<button type="button" class="bare link-like" @click=${toggle}>${isDismissed ? texts.showAdvice : texts.dismissAdvice}</button>`;
}

function row(/** @type {Api.Server} */ server, /** @type {Feature} */ feature) {
  const [name, state, isOffered] = [texts.names[feature], stateOf(server, feature), canTurnOn(server, feature)];
  const failure = downloadFailure(server, feature);
  /** @type {Partial<Record<typeof state, unknown>>} */
  const notes = {
    waiting: texts.notDownloaded,
    attention: failure ? html`<span>${texts.downloadFailed} <span lang="en">${failure}</span></span>` : texts.seeHealth,
    sameDisk: texts.sameDisk,
    external: isInCluster() ? t.settings.backup.ofCluster : texts.dismissed,
  };
  const hasAdvice = feature === 'backups' && !isInCluster() && (state === 'off' || state === 'external');
  const tone = state === 'on' ? 'good' : state === 'attention' || state === 'sameDisk' ? 'warning' : '';
  return item({
    title: html`<strong>${name}</strong>
      <span class="badge ${tone}">${tone ? icon(state === 'on' ? 'check' : 'warning') : nothing}${texts.states[state]}</span>`,
    details: html`${facts(notes[state] ?? (isOffered && offerOf(server, feature)), isOffered && feature === 'countries' && texts.otherCountrySources)}
      ${hasAdvice ? backupAdviceButton(state === 'external') : nothing}`,
    actions:
      isOffered &&
      html`<button type="button" class="quiet" aria-label=${t.common.labelled(texts.setUp, name)}
        @click=${() => showFeatureSetup(feature)}>${texts.setUp}</button>`,
  });
}

export const featuresCard = (/** @type {Api.Server} */ server) =>
  card(
    { id: 'features', title: texts.title, about: FEATURES.some((each) => canTurnOn(server, each)) && texts.about },
    items(FEATURES.map((feature) => row(server, feature))),
  );
