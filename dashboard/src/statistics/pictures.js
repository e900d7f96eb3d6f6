// The icon, flag or initial before a value. Visitors control referrers, so no site icon is ever requested for them.

import { html, nothing } from '../lib/lit-html.js';
import { icon } from '../ui/icons.js';
import { initial } from '../ui/labels.js';
import { flagOf } from '../ui/names.js';
import { nameOf, QR_SOURCE } from './names.js';

/** @typedef {import('../ui/icons.js').IconName} IconName */

/** @type {Record<string, IconName>} */
const CHANNELS = { search: 'search', social: 'share', email: 'mail', qr: 'qr', direct: 'links', other: 'globe' };

/** @type {Record<string, IconName>} */
const DEVICES = { desktop: 'desktop', mobile: 'mobile', tablet: 'tablet' };

/** The OKLCH hues of well-known sources, browsers and systems. All others get a colour from their name. */
const BRAND_HUES = {
  25: ['YouTube', 'Pinterest', 'Opera', 'Vivaldi', 'Yandex'],
  55: ['Firefox', 'Reddit', 'Brave', 'DuckDuckGo', 'Hacker News', 'Claude'],
  100: ['Snapchat', 'KakaoTalk', 'Linux'],
  150: ['Chrome', 'ChromeOS', 'Android', 'WhatsApp', 'WeChat', 'LINE', 'Ecosia', 'Naver'],
  200: ['Edge', 'Bing', 'Perplexity'],
  235: ['LinkedIn', 'Safari', 'Telegram', 'Bluesky', 'Windows'],
  260: ['Facebook', 'Google', 'Messenger', 'Baidu'],
  295: ['Samsung Internet', 'Mastodon', 'Discord', 'Twitch', 'Yahoo'],
  345: ['Instagram'],
};

const BLACK_BRANDS = ['X', 'Threads', 'TikTok', 'GitHub', 'Wikipedia', 'ChatGPT', 'iOS', 'macOS'];

const BRAND_COLOURS = new Map([
  ...Object.entries(BRAND_HUES).flatMap(([hue, names]) =>
    names.map((name) => /** @type {const} */ ([name, `--hue:${hue}`])),
  ),
  ...BLACK_BRANDS.map((name) => /** @type {const} */ ([name, '--hue:0;--chroma:0'])),
]);

/** The most common sources of the email channel. */
const MAIL_SOURCES = [
  ...[
    'Email',
    'Newsletter',
    'Gmail',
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
  const name = nameOf(dimension, value);
  const lettered = () => initial(name, nothing, BRAND_COLOURS.get(name));
  switch (dimension) {
    case 'source':
    case 'referrer': {
      const picture = !value ? 'links' : value === QR_SOURCE ? 'qr' : MAIL_SOURCES.includes(value) && 'mail';
      return picture ? symbol(picture) : lettered();
    }
    case 'channelGroup':
      return value.startsWith('paid-') ? symbol('campaign') : CHANNELS[value] ? symbol(CHANNELS[value]) : lettered();
    case 'device':
      return symbol(DEVICES[value] ?? 'info');
    case 'browser':
    case 'system':
      return value ? lettered() : symbol('info');
    case 'country':
      return flagOf(value)
        ? html`<span class="symbol flag" aria-hidden="true" data-flag=${flagOf(value)}></span>`
        : symbol('globe');
    default:
      return nothing;
  }
}
