// Updates the dashboard's brand after it has been edited.

import { iconUrl, readBrand, STYLE } from '../ui/brand.js';
import { redraw } from '../ui/redraw.js';

/** Shows the brand that a reload would show. Trusted Types rule out DOMParser, so XMLHttpRequest parses the page. */
export function refreshBrand() {
  const request = new XMLHttpRequest();
  request.open('GET', location.href);
  request.responseType = 'document';
  request.addEventListener('load', () => {
    const page = request.responseXML;
    if (page?.getElementById('app')) {
      readBrand(page);
      document.querySelector('link[rel=icon]')?.setAttribute('href', iconUrl);
      const [old, style] = [document.querySelector(STYLE), page.querySelector(STYLE)];
      if (old?.getAttribute('href') !== style?.getAttribute('href')) {
        old?.remove();
        document.querySelector('link[href$="/-/goto.css"]')?.after(style ?? '');
      }
      redraw();
    }
  });
  request.send();
}
