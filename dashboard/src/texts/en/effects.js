// The English texts about the effects of an action.

import { number } from '../../numbers.js';

export const effects = {
  effects: {
    title: 'Effects',
    types: {
      'share-revoked': 'Shared statistics that are permanently revoked',
      'share-loses-domain': 'Shared statistics that permanently lose this domain',
      'share-stops': 'Shared statistics that stop working',
      'key-revoked': 'Personal API keys that are permanently revoked',
      'key-loses-links': 'API keys that lose access to these links',
      'webhook-loses-events': 'Webhooks that no longer get events for these links',
      'user-loses-domain': 'Users who lose access to this domain',
      'redirects-stop': 'Redirects and app link files that stop working',
      'share-handed-over': 'Shared statistics that go to the new owner',
      'share-stays-public': 'Shared statistics that stay public',
      'key-stays-valid': 'API keys that this user created, which stay valid',
      'webhook-stays-active': 'Webhooks that this user created, which stay active',
      'key-creator-unknown': 'API keys of an unknown creator, which stay valid',
      'webhook-creator-unknown': 'Webhooks of an unknown creator, which stay active',
    },
    hidden: (/** @type {number} */ count) => `${number(count)} not shown`,
    changed: 'The effects have changed. Review them before you continue.',
    createdBy: (/** @type {string} */ name) => `Created by ${name}`,
    removeDomainTitle: (/** @type {string} */ name) => `Remove ${name}?`,
    removeDomainText: 'The domain and its settings are deleted.',
    adminSecret:
      'Commands on the server use this key. Without it, “goto signin” and “goto users recover” fail until you stop the server and run “goto secrets reset”.',
  },
};
