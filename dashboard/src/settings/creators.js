// The creators of API keys and webhooks, which only the audit log knows.

import { get } from '../api/client.js';
import { Remote } from '../api/remote.js';
import { t } from '../texts.js';

/** Returns the most recent audit events of one action. Only administrators can read them. */
export async function recentEvents(/** @type {string} */ action) {
  const { events } = await get('audit-log', { action, limit: 200 });
  return events.filter(({ imported }) => !imported);
}

/** @param {'key' | 'webhook'} type */
export function creatorsOf(type) {
  const events = new Remote(() => recentEvents(`${type}.created`));
  return {
    load: () => events.refresh(),
    /** Returns "Created by Ada" for a key's number or a webhook's ID, or '' if no user is known to have created it. */
    text(/** @type {number | string} */ id) {
      const event = events.value?.find(({ target }) => target?.type === type && (target.number ?? target.name) === id);
      return event?.actor.type === 'user' ? t.effects.createdBy(event.actor.name) : '';
    },
  };
}
