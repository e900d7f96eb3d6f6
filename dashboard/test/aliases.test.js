import assert from 'node:assert/strict';
import { browserTests } from './support/browser.js';

const browserTest = browserTests();

browserTest('aliases are added and removed on the link page, and a taken one is named', async ({ page, server }) => {
  await server.add({ shortCode: 'docs', longUrl: 'https://example.org/docs', aliases: ['manual', 'guide'] });
  await server.add({ shortCode: 'blog', longUrl: 'https://example.org/blog' });
  await page.goto('/-/#/link?code=docs&tab=edit');
  const input = page.getByLabel('Aliases', { exact: true });
  const save = page.getByRole('button', { name: 'Save', exact: true });

  await page.getByRole('button', { name: 'Remove alias manual' }).click();
  await input.fill('help');
  await input.press('Enter');
  await input.fill('blog');
  await page.getByRole('button', { name: 'Add alias' }).click();
  await save.click();
  await page.getByText('"blog": it is already used by another link').waitFor();
  assert.deepEqual((await server.ask('GET', 'links/docs')).aliases, ['manual', 'guide']);

  await page.getByRole('button', { name: 'Remove alias blog' }).click();
  await save.click();
  await page.getByText('Changes saved.').waitFor();
  assert.deepEqual((await server.ask('GET', 'links/docs')).aliases, ['guide', 'help']);
});
