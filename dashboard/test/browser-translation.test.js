// Tests that the dashboard stays current and usable after the browser has translated it.

import assert from 'node:assert/strict';
import { browserTests, eventually, eventuallyMatches } from './support/browser.js';
import { startTranslator } from './support/translators.js';

/** @typedef {import('./support/browser.js').Page} Page */

const browserTest = browserTests({
  async prepare(server) {
    for (const shortCode of ['a', 'b', 'c']) {
      await server.add({ longUrl: `https://example.org/${shortCode}`, shortCode });
    }
  },
});

/** Renders the page again, and waits for the result. */
const redraw = (/** @type {Page} */ page) =>
  page.evaluate(async () => {
    const { afterDrawing } = await import(new URL('ui/redraw.js', document.scripts[0]?.src).href);
    await new Promise(afterDrawing);
  });

for (const name of /** @type {const} */ ([
  'Chrome',
  'Edge',
  'Safari',
  'Firefox',
  'a translator that copies elements',
])) {
  browserTest(`values and forms stay current with ${name}`, async ({ page }) => {
    await page.addInitScript(() => {}); // A translated page must not be reused.
    const text = () => page.locator('main').innerText();
    const boxes = page.getByRole('listitem').getByRole('checkbox');
    await boxes.nth(0).check();
    await eventuallyMatches(text, /1 link selected/);
    const translator = await page.evaluateHandle(startTranslator, name);
    await boxes.nth(1).check();
    await eventuallyMatches(text, /2 links selected/i);
    await page
      .getByText(/STATISTICS/)
      .first()
      .waitFor();

    const countAfterRedraw = () => redraw(page).then(() => translator.evaluate(({ count }) => count));
    await eventually(async () => (await countAfterRedraw()) - (await countAfterRedraw()), 0);

    await page.goto('/-/#/links?new=true');
    const field = page.getByRole('dialog').getByLabel('Destination URL');
    await page.getByRole('button', { name: 'Advanced' }).click();
    await page.getByLabel('Forward query parameters').check();
    await field.pressSequentially('a.example b.example');
    await page.getByText('Create 2 links').waitFor();
    assert.equal(await field.and(page.locator(':focus')).inputValue(), 'a.example b.example');
    assert.ok(await page.getByLabel('Forward query parameters').isChecked());

    await translator.evaluate((each) => each.showOriginal());
    await page.getByText('Create 2 links').waitFor();
    await page.keyboard.type(' c.example');
    await page.getByText('Create 3 links').waitFor();
  });

  browserTest(`every kind of binding is updated with ${name}`, async ({ page }) => {
    await page.addInitScript(() => {});
    await page.evaluateHandle(startTranslator, name);
    const failures = await page.evaluate(async () => {
      const load = (/** @type {string} */ file) => import(new URL(file, document.scripts[0]?.src).href);
      const [{ html, nothing, render: renderLit }, { repeat }, { render }] = await Promise.all(
        ['lib/lit-html.js', 'lib/directives/repeat.js', 'ui/render.js'].map(load),
      );
      const view = (/** @type {number} */ n) => {
        const keys = [1, 2, 3, 4].slice(n % 5).map((key) => (key * ((n % 4) + 1)) % 5);
        return html`<p>from ${n} to <strong>${n >> 1}</strong> ${n % 3 ? 'some' : nothing} end</p>
          <p>${n % 4 ? html`see <a href="#${n}">it</a>` : 'none'}${keys}</p>
          <p>${repeat(keys, String, (/** @type {number} */ key) => html`key <span>${key}</span>`)}</p>
          <div><label>field ${n} <input></label></div>`;
      };
      // Translators change the order, so only the characters and the links are compared.
      const content = (/** @type {Element} */ root) =>
        `${root.textContent?.toUpperCase().match(/\w/g)?.sort().join('')} ${root.querySelector('a')?.href}`;
      const [shown, expected] = [document.createElement('div'), document.createElement('div')];
      document.body.append(shown);
      render(view(0), shown);
      const field = shown.querySelector('input');
      field?.focus();
      const found = [];
      for (let n = 1; n < 60; n++) {
        render(view(n), shown);
        renderLit(view(n), expected);
        await new Promise((resolve) => setTimeout(resolve));
        if (content(shown) !== content(expected) || document.activeElement !== field) {
          found.push(`${n}: ${shown.textContent}, with the focus on ${document.activeElement?.tagName}`);
        }
      }
      return found;
    });
    assert.deepEqual(failures, []);
  });
}
