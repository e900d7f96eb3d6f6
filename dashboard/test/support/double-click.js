// A double click on a slow network.

import { EventEmitter, once } from 'node:events';

/**
 * Clicks a button, and clicks it again while the browser waits for a response that the server has already sent.
 *
 * @param {import('playwright-core').Locator} button
 * @param {string} url the pattern of the request whose response is late
 */
export async function doubleClick(button, url) {
  const page = button.page();
  const steps = new EventEmitter();
  const [answered, clicked] = [once(steps, 'answered'), once(steps, 'clicked')];
  let isFirst = true;
  await page.route(url, async (route) => {
    if (!isFirst) {
      return route.fallback();
    }
    isFirst = false;
    const response = await route.fetch({ maxRedirects: 0 });
    steps.emit('answered');
    await clicked;
    return route.fulfill({ response });
  });
  await button.hover();
  await page.mouse.down();
  await page.mouse.up();
  await answered;
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  steps.emit('clicked');
}
