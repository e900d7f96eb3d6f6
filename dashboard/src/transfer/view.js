// The import and export view at #/moving. The result of a job is at #/moving?job=7.

import { html } from '../lib/lit-html.js';
import { route } from '../route.js';
import { may } from '../api/permissions.js';
import { card } from '../settings/cards.js';
import { navigation } from '../settings/view.js';
import { empty } from '../ui/states.js';
import { t } from '../texts.js';
import { beginDrops, dropCover, dropZone, endDrops } from './drop-zone.js';
import { exportCard } from './export.js';
import { followDomain, state } from './importer.js';
import { jobView, showJob } from './job.js';
import { followJobs, leaveJobs, pastJobs, refreshJobs } from './jobs.js';
import { preview } from './preview.js';
import { sources } from './sources.js';

const importCard = () =>
  card(
    { id: 'import', level: 2, title: t.transfer.import },
    html`<div class="card-body">${dropZone()}</div>${sources()}`,
  );

const start = () => html`<div class="start"><div>${importCard()}${pastJobs()}</div>${exportCard()}</div>`;

/** @type {import('../main.js').View} */
export const transferView = {
  title: () => t.sections.moving,
  show(query) {
    if (!may('admin')) {
      return;
    }
    beginDrops();
    void showJob(query.get('job') ?? '');
    followJobs();
    followDomain();
  },
  refresh() {
    if (may('admin')) {
      void refreshJobs();
    }
  },
  render() {
    if (!may('admin')) {
      return empty(t.common.forbidden, html`<p>${t.limits.admin}</p>`, 'lock');
    }
    const isOfJob = route().query.has('job');
    return html`<div class="page-head"><h1>${t.sections.moving}</h1></div>
      <div class="settings">
        ${navigation('moving')}
        <div class="moving">
          ${isOfJob ? jobView() : state.step === 'none' ? start() : preview()}
          ${isOfJob || state.step !== 'none' ? dropCover() : ''}
        </div>
      </div>`;
  },
  keys: () =>
    state.step === 'none'
      ? [{ key: 'o', label: t.transfer.choose, press: () => document.getElementById('file')?.click() }]
      : [],
  leave() {
    endDrops();
    leaveJobs();
    void showJob('');
  },
};
