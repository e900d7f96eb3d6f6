// The logo, icon, flag or initial before a value. Visitors control referrers, so their site icons are never requested.

import { html, nothing } from '../lib/lit-html.js';
import { icon } from '../ui/icons.js';
import { initial } from '../ui/labels.js';
import { flagOf } from '../ui/names.js';
import { LOGOS } from './logos.js';
import { nameOf, QR_SOURCE } from './names.js';

/** @typedef {import('../ui/icons.js').IconName} IconName */

/** @type {Record<string, IconName>} */
const CHANNELS = { search: 'search', social: 'share', email: 'mail', qr: 'qr', direct: 'links', other: 'globe' };

/** @type {Record<string, IconName>} */
const DEVICES = { desktop: 'desktop', mobile: 'mobile', tablet: 'tablet' };

/** The most common sources of the email channel. */
const MAIL_SOURCES = [
  ...[
    'Email',
    'Newsletter',
    'Outlook',
    'Yahoo Mail',
    'AOL Mail',
    'Proton Mail',
    'Fastmail',
    'Zoho Mail',
    'GMX',
    'WEB.DE',
  ],
  ...['Telekom Mail', 'Orange Mail', 'Mail.ru', 'Yandex Mail', 'Samsung Email', 'Thunderbird', 'Mailchimp'],
];

const symbol = (/** @type {IconName} */ name) => html`<span class="symbol">${icon(name)}</span>`;

/**
 * @param {import('./query.js').Dimension} dimension
 * @param {string} value empty if it is unknown
 */
export function pictureOf(dimension, value) {
  const brand = () => {
    const cell = LOGOS.findIndex((values) => values.includes(value.toLowerCase()));
    return cell < 0
      ? initial(nameOf(dimension, value))
      : html`<span class="product-logo" .style=${`--cell:${cell}`}></span>`;
  };
  switch (dimension) {
    case 'source':
    case 'referrer': {
      const picture = !value ? 'links' : value === QR_SOURCE ? 'qr' : MAIL_SOURCES.includes(value) && 'mail';
      return picture ? symbol(picture) : brand();
    }
    case 'channelGroup':
      return value.startsWith('paid-') ? symbol('campaign') : CHANNELS[value] ? symbol(CHANNELS[value]) : brand();
    case 'device':
      return symbol(DEVICES[value] ?? 'info');
    case 'browser':
    case 'system':
      return value ? brand() : symbol('info');
    case 'country':
      return flagOf(value)
        ? html`<span class="symbol flag" aria-hidden="true" data-flag=${flagOf(value)}></span>`
        : symbol('globe');
    default:
      return nothing;
  }
}
