import assert from 'node:assert/strict';
import { mkdtempDisposable, readFile, utimes, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { deflateRawSync } from 'node:zlib';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually } from './support/browser.js';
import { chooseForSelection } from './support/menus.js';

/** @typedef {import('playwright-core').Page} Page */

const browserTest = browserTests();

/** Returns a Bitly export with these codes. The tests share a server, so each must use different codes. */
const bitly = (/** @type {string[]} */ ...codes) =>
  [
    'title,long_url,link',
    ...codes.map((code) => `Page ${code},https://example.org/${code},https://bit.ly/${code}`),
  ].join('\n');

const file = (/** @type {string} */ name, /** @type {string | Buffer} */ content) => ({
  name,
  mimeType: 'application/octet-stream',
  buffer: Buffer.from(content),
});

/** Opens the import page, and selects a file. */
async function choose(/** @type {Page} */ page, /** @type {string} */ name, /** @type {string | Buffer} */ content) {
  await page.getByRole('link', { name: 'Settings', exact: true }).click();
  await page.getByRole('link', { name: 'Import & export' }).click();
  await page.getByLabel('Choose file').setInputFiles(file(name, content));
}

const startImport = (/** @type {Page} */ page) => page.getByRole('button', { name: 'Start import' }).click();
const heading = (/** @type {Page} */ page, /** @type {string} */ name) =>
  page.getByRole('heading', { name, exact: true });

browserTest('a file is previewed, and imported after confirmation', async ({ page, server }) => {
  await choose(page, 'bitly.csv', bitly('first', 'second'));
  await heading(page, '2 links ready to import').waitFor();
  await page.getByRole('row', { name: /second.*Page second.*example\.org\/second.*new/ }).waitFor();
  assert.equal((await server.call('GET', 'links?search=bit.ly/first')).links.length, 0);
  await startImport(page);
  await heading(page, '2 links imported').waitFor();
  assert.equal((await server.call('GET', 'links/second')).longUrl, 'https://example.org/second');
  await page.reload();
  await heading(page, '2 links imported').waitFor();
});

browserTest('the result leads to the imported links', async ({ page, server }) => {
  await server.add({ shortCode: 'older', longUrl: 'https://example.org/older' });
  await choose(page, 'bitly.csv', bitly('older', 'newer'));
  await startImport(page);
  await page.getByRole('link', { name: 'View links' }).click();
  await eventually(() => page.locator('.row-name a').allInnerTexts(), ['newer']);
  await page.getByRole('button', { name: /From import \d+/ }).click();
  await page.getByRole('link', { name: 'older', exact: true }).waitFor();
});

browserTest('a redirect file with relative destinations asks for its website', async ({ page, server }) => {
  await choose(page, '_redirects', '/handbook/* /docs/:splat 301\n/imprint https://example.org/legal 301\n');
  await heading(page, '1 link ready to import').waitFor();
  await page.getByLabel('Website for relative destinations').fill('https://example.org');
  await page.keyboard.press('Tab');
  await heading(page, '2 links ready to import').waitFor();
  await startImport(page);
  await heading(page, '2 links imported').waitFor();
  const { longUrl, extraPath } = await server.call('GET', 'links/handbook');
  assert.deepEqual([longUrl, extraPath], ['https://example.org/docs/', 'append']);
});

browserTest('a file can be dropped anywhere on the page', async ({ page }) => {
  await page.getByRole('link', { name: 'Settings', exact: true }).click();
  await page.getByRole('link', { name: 'Import & export' }).click();
  await page.getByLabel('Choose file').waitFor();
  const dropped = await page.evaluateHandle((text) => {
    const data = new DataTransfer();
    data.items.add(new File([text], 'links.csv'));
    return data;
  }, bitly('dropped'));
  await page.dispatchEvent('header', 'drop', { dataTransfer: dropped });
  await heading(page, '1 link ready to import').waitFor();
});

browserTest('a link whose code is taken is skipped, or imported with another code', async ({ page, server }) => {
  await server.add({ shortCode: 'menu', longUrl: 'https://example.org/lunch' });
  await choose(page, 'bitly.csv', bitly('menu'));
  await heading(page, 'Nothing new to import').waitFor();
  await page.getByRole('group', { name: 'links that already exist' }).getByLabel('Keep both').check();
  await heading(page, '1 link ready to import').waitFor();
  await startImport(page);
  await heading(page, '1 link imported').waitFor();
  await page.getByRole('row', { name: /menu-2.*renamed/ }).waitFor();
  assert.equal((await server.call('GET', 'links/menu')).longUrl, 'https://example.org/lunch');
  assert.equal((await server.call('GET', 'links/menu-2')).longUrl, 'https://example.org/menu');
});

browserTest('selected links are exported, edited in a spreadsheet and updated', async ({ page, server }) => {
  const longUrl = `https://example.org/${'catalog/'.repeat(30)}boots?color=red&${'size=42&'.repeat(30)}end`;
  await server.add(
    { shortCode: 'sheet-boots', longUrl, title: 'Boots', password: 'open sesame', aliases: ['sheet-shoes'] },
    { shortCode: 'sheet-hats', longUrl: 'https://example.org/hats', title: 'Hats' },
  );
  await page.getByRole('searchbox').fill('sheet-');
  await page.getByRole('status').getByText('2 links', { exact: true }).waitFor();
  await page.getByRole('checkbox', { name: 'Select all links' }).check();
  const [exported] = await Promise.all([page.waitForEvent('download'), chooseForSelection(page, 'More', 'CSV')]);
  const retitled = (await readFile(await exported.path(), 'utf8')).replace(',Boots,', ',<b>Winter</b> boots,');

  await choose(page, 'edited.csv', retitled);
  await page.getByText('To apply the edits in this file, select “Update”.').waitFor();
  await page.getByRole('button', { name: 'Change file' }).click();
  await page.getByLabel('Choose file').setInputFiles(file('edited.csv', retitled.replaceAll('=red', '=blue')));
  await page.getByRole('radio', { name: /^Update/ }).check();
  await heading(page, '1 link ready to import').waitFor();
  const changes = page.getByRole('row', { name: /sheet-boots.*updated/ }).getByRole('listitem');
  await changes.getByText('<b>Winter</b> boots').waitFor();
  assert.match(await changes.first().innerText(), /^Destination URL:.*….{25}red.{24}….*….{25}blue.{24}…$/s);
  await startImport(page);
  await heading(page, '1 link imported').waitFor();
  await eventually(() => changes.count(), 2);

  const [saved] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download report' }).click(),
  ]);
  const newUrl = longUrl.replace('=red', '=blue');
  const details = `updated,"Destination URL: ${longUrl} → ${newUrl}\nTitle: Boots → <b>Winter</b> boots"`;
  assert.ok((await readFile(await saved.path(), 'utf8')).includes(details));
  const link = await server.call('GET', 'links/sheet-boots');
  assert.deepEqual([link.longUrl, link.hasPassword, link.aliases], [newUrl, true, ['sheet-shoes']]);
});

browserTest('an import can be undone, and so can the undo', async ({ page, server }) => {
  await choose(page, 'bitly.csv', bitly('regret'));
  await startImport(page);
  await page.getByRole('button', { name: 'Undo import' }).click();
  await page.getByText('1 imported link moved to the trash').waitFor();
  assert.equal((await server.call('GET', 'links/regret')).state, 'binned');
  await page.getByRole('button', { name: 'Redo' }).click();
  await page.getByText('1 link restored to its previous version').waitFor();
  await page.getByText('“regret” becomes more public').waitFor();
  assert.equal((await server.call('GET', 'links/regret')).state, 'active');
  await page.getByRole('link', { name: 'Back', exact: true }).click();
  await page.getByRole('heading', { name: 'Jobs' }).waitFor();
  await page
    .getByRole('button', { name: /^Undo: Import/ })
    .first()
    .waitFor();
});

const column = (/** @type {Page} */ page, /** @type {string} */ name) =>
  page.getByRole('group', { name: 'Columns' }).getByRole('combobox', { name });

browserTest('a sheet in another language is imported without typing', async ({ page, server }) => {
  await choose(
    page,
    'linki.csv',
    'Skrót;Stary adres;Nowy adres;Hasło\nbiblioteka;https://old.example/a;https://example.org/books;hunter2\n',
  );
  await heading(page, 'Select how to read this file').waitFor();
  await page.getByText('•••').waitFor();
  await column(page, 'Skrót').selectOption('Short code');
  await column(page, 'Stary adres').selectOption('Destination URL');
  await page.getByRole('row', { name: /biblioteka.*old\.example/ }).waitFor();
  await column(page, 'Nowy adres').selectOption('Destination URL');
  await page.getByText('The field “Stary adres” is not imported').waitFor();
  await startImport(page);
  await page.getByText('Nowy adres → Destination URL').waitFor();
  assert.equal((await server.call('GET', 'links/biblioteka')).longUrl, 'https://example.org/books');
});

const warnings = (/** @type {Page} */ page) => page.locator('.notice.warning li').allTextContents();

browserTest('a correct sheet gets one warning, for the URLs that are not imported', async ({ page }) => {
  await choose(
    page,
    'links.csv',
    'Links 2026\nKürzel,Wohin,Bildadresse\nbild,https://example.org/a,https://example.org/a.png\n',
  );
  await column(page, 'Wohin').selectOption('Destination URL');
  await heading(page, '1 link ready to import').waitFor();
  const expected = await warnings(page);
  assert.match(expected.join('\n'), /^The field “Bildadresse” is not imported.*$/);
  await startImport(page);
  await heading(page, '1 link imported').waitFor();
  await page.reload();
  await eventually(() => warnings(page), expected);
});

browserTest('a skipped link and a changed rule are warnings beside an ignored column', async ({ page }) => {
  const url = 'https://example.org/';
  await choose(page, 'rules.csv', `early,${url}a,\ncode,url,ios\n^/narrow,${url}b,\napp,${url}c,${url}d\n`);
  await heading(page, '2 links ready to import').waitFor();
  assert.match((await warnings(page)).join(), /“early” is skipped.*“ios”.*redirect differently than before/);
});

browserTest('a campaign sheet without codes becomes tagged links', async ({ page }) => {
  await choose(
    page,
    'campaign.csv',
    'url,utm_source\nhttps://example.org/sale,mail\nhttps://example.org/sale,poster\n',
  );
  await page.getByRole('button', { name: 'Generate short codes' }).click();
  await page.getByRole('row', { name: /sale\?utm_source=poster.*new/ }).waitFor();
  assert.equal(await column(page, 'utm_source').inputValue(), 'utmSource');
  await page.getByText('Each link gets a new short code.').waitFor();
  assert.deepEqual(await warnings(page), []);
  assert.deepEqual(await axeViolations(page), []);
});

browserTest('left-out columns are named until the user decides about them', async ({ page }) => {
  await choose(
    page,
    'plan.csv',
    'url;Quelle;Medium;Kampagne;Leer;code\nhttps://example.org/;newsletter;email;herbst;;plan\n',
  );
  await page.getByText('3 columns are not imported: Quelle, Medium, Kampagne').waitFor();
  await page.getByText('newsletter', { exact: true }).waitFor();
  assert.deepEqual(await axeViolations(page), []);
  await column(page, 'Quelle').selectOption('UTM source');
  await column(page, 'Medium').selectOption('UTM medium');
  await page.getByText('1 column is not imported: Kampagne').waitFor();
});

browserTest('rows without a code can get one, and a repeated code names both rows', async ({ page }) => {
  const url = 'https://example.org/';
  await choose(page, 'some.csv', `code,url\nsome,${url}a\n,${url}b\nsome,${url}c\n`);
  await page.getByRole('row', { name: /line 4.*earlier in the file \(line 2\)/ }).waitFor();
  await page.getByLabel('Generate short codes for the rows that have none').check();
  await heading(page, '2 links ready to import').waitFor();
  assert.deepEqual(await axeViolations(page), []);
  await startImport(page);
  await heading(page, '2 links imported').waitFor();
});

browserTest('an empty column of codes gets the same offer', async ({ page }) => {
  await choose(page, 'none.csv', 'code,url\n,https://example.org/none\n');
  await page.getByLabel('Generate short codes for the rows that have none').check();
  await heading(page, '1 link ready to import').waitFor();
});

browserTest('a changed file is selected again, and keeps its menus unless its columns have moved', async ({ page }) => {
  await using directory = await mkdtempDisposable(join(tmpdir(), 'goto-import-'));
  const path = join(directory.path, 'edited.csv');
  let seconds = 0;
  const save = async (/** @type {string} */ content) => {
    await writeFile(path, content);
    seconds += 100;
    await utimes(path, seconds, seconds);
  };
  await save('code,url,Quelle\nedited,https://example.org/,mail\n');
  await page.goto('/-/#/moving');
  await page.getByLabel('Choose file').setInputFiles(path);
  await heading(page, '1 link ready to import').waitFor();

  await save('code,url,Quelle\nedited,https://example.org/,poster\n');
  await column(page, 'Quelle').selectOption('UTM source');
  await heading(page, 'The file has changed').waitFor();
  assert.deepEqual(await axeViolations(page), []);
  await page.getByLabel('Select file again').setInputFiles(path);
  await page.getByRole('row', { name: /utm_source=poster/ }).waitFor();

  await save('code,url,Wer,Quelle\nedited,https://example.org/,Ada,poster\n');
  await startImport(page);
  await page.getByLabel('Select file again').setInputFiles(path);
  await page.getByText('2 columns are not imported: Wer, Quelle').waitFor();
});

browserTest('a menu has another product’s field only if the file uses it', async ({ page }) => {
  await choose(page, 'polr.csv', 'code,url,secret_key\npolr,https://example.org/,\n');
  await column(page, 'secret_key').selectOption('Not imported');
  await page.getByRole('button', { name: 'Reset columns' }).waitFor();
  const rare = await column(page, 'secret_key').locator('optgroup[label="More fields"] option').allTextContents();
  assert.ok(rare.includes('Disabled') && rare.includes('Secret key'), rare.join());
  assert.deepEqual(
    rare.filter((name) => /^[a-z]|subdomains/.test(name)),
    [],
  );
});

browserTest(
  'a large sheet without full URLs gets its menus, although the server stops reading it',
  async ({ page }) => {
    await choose(page, 'links.csv', `略称,行き先\n${`hon,example.org/${'a'.repeat(4000)}\n`.repeat(5000)}`);
    await column(page, '略称').selectOption('Short code');
    await column(page, '行き先').selectOption('Destination URL');
    await heading(page, '1 link ready to import').waitFor();
    await page.getByRole('button', { name: 'Reset columns' }).click();
    await heading(page, 'Select how to read this file').waitFor();
  },
);

browserTest('the keys of a map can replace the codes of its links', async ({ page }) => {
  await choose(page, 'map.json', '{"outer": {"code": "inner", "url": "https://example.org/"}}');
  await page.getByRole('button', { name: 'Use keys as short codes' }).click();
  await page.getByRole('row', { name: /outer/ }).waitFor();
});

browserTest('a mapping by name reaches a field that no menu has', async ({ page }) => {
  const entry = { page: 'https://example.org/', logo: 'https://example.org/logo.png' };
  await choose(page, 'map.json', JSON.stringify({ north: entry, south: entry }));
  await page.locator('.import-options summary').click();
  await page.getByLabel('Column mapping').fill('url=page');
  await page.getByLabel('Column mapping').press('Enter');
  await page.getByRole('row', { name: /south/ }).waitFor();
});

browserTest('every serious warning is unfolded, and names its column once', async ({ page }) => {
  const other = 'https://example.org/other';
  const data = [{ code: 'paged', url: 'https://example.org/', ios: other, android: other, tablet: other }];
  await choose(page, 'page.json', JSON.stringify({ data, pagination: { currentPage: 1, pagesCount: 40 } }));
  await page
    .locator('.notice.warning')
    .getByText(/^The file is only part of a longer list/)
    .waitFor();
  await page.getByText(/^The field “tablet”/).waitFor();
  assert.equal(await page.getByText('“tablet”').count(), 1);
});

browserTest('the preview counts the links that will not redirect as before', async ({ page }) => {
  await choose(
    page,
    'mixed.csv',
    'code,url,enabled\npaused,https://example.org/a,no\n^/board,https://example.org/b,yes\nadd,https://example.org/c,yes\n',
  );
  await page.getByText('1 link is disabled and will not redirect').waitFor();
  await page.getByText('1 link redirects differently than before (board)').waitFor();
});

browserTest('an ambiguous date asks for the date format', async ({ page, server }) => {
  await choose(page, 'sale.csv', 'code,url,created\nsale,https://example.org/sale,05/06/2023\n');
  await heading(page, 'Select a date format').waitFor();
  await page.getByText('05/06/2023 (line 2)').waitFor();
  await page.getByRole('combobox', { name: 'Date format' }).selectOption('Day first (31/12/2024)');
  await heading(page, '1 link ready to import').waitFor();
  await startImport(page);
  await heading(page, '1 link imported').waitFor();
  assert.equal(
    (await server.call('GET', 'links/sale')).createdAt,
    '2023-06-04T22:00:00.000Z',
    'midnight in the time zone of the browser',
  );
});

browserTest('a file that is not UTF-8 asks for its encoding, and shows the text in it', async ({ page, server }) => {
  // The second title is "Łódka" in windows-1250.
  const csv = 'code;url;title\nboat;https://example.org/a;Boat\nlodka;https://example.org/b;\xA3\xF3dka\n';
  await choose(page, 'excel.csv', Buffer.from(csv, 'latin1'));
  await heading(page, 'Select a character encoding').waitFor();
  await page.getByText('not UTF-8 (line 3)').waitFor();
  assert.equal(await page.getByRole('button', { name: 'Start import' }).count(), 0);
  const menu = page.getByRole('combobox', { name: 'Character encoding' });
  const samples = page.getByRole('group', { name: 'Check these letters' });
  await menu.selectOption('Western European (Windows)');
  await samples.getByText('£ódka').waitFor();
  await menu.selectOption('Central European (Windows)');
  await samples.getByText('Łódka').waitFor();
  assert.deepEqual(await axeViolations(page), []);
  await startImport(page);
  await heading(page, '2 links imported').waitFor();
  assert.equal((await server.call('GET', 'links/lodka')).title, 'Łódka');
});

browserTest('a file that is selected again keeps its encoding only until it is UTF-8', async ({ page }) => {
  const dropAgain = async (/** @type {Buffer} */ content) => {
    await page.getByRole('button', { name: 'Change file' }).click();
    await page.getByLabel('Choose file').setInputFiles(file('doors.csv', content));
  };
  const csv = 'code,url,title\ndoors,https://example.org/doors,Türen';
  await choose(page, 'doors.csv', Buffer.from(csv, 'latin1'));
  await page.getByRole('combobox', { name: 'Character encoding' }).selectOption('Western European (Windows)');
  await page.getByRole('cell', { name: 'Türen' }).waitFor();
  await dropAgain(Buffer.from(`${csv} 2`, 'latin1'));
  await page.getByRole('cell', { name: 'Türen 2' }).waitFor();
  await dropAgain(Buffer.from(`${csv} 3`));
  assert.match(await page.getByRole('cell', { name: 'ren 3' }).innerText(), /Türen 3/);
});

browserTest('a file with two readings offers both', async ({ page, server }) => {
  const tagged = 'https://example.org/deal?ref=7&utm_source=mail';
  await choose(
    page,
    'deal.csv',
    `code,url,Partner\ndeal,https://example.org/deal,${tagged}\nplain,https://example.org/b,\n`,
  );
  await heading(page, 'Select how to read this file').waitFor();
  await page.getByRole('button', { name: 'deal → https://example.org/deal', exact: true }).waitFor();
  await page.getByRole('button', { name: 'deal → https://example.org/deal?ref=…&utm_source=mail' }).click();
  await heading(page, '2 links ready to import').waitFor();
  await startImport(page);
  await heading(page, '2 links imported').waitFor();
  assert.equal((await server.call('GET', 'links/deal')).longUrl, tagged);
});

browserTest('an unsupported or empty file is reported', async ({ page }) => {
  await choose(page, 'letter.txt', 'Dear Ada,\nthe weather is fine.\n');
  await heading(page, 'No links found in this file').waitFor();
  await page.getByText('is not in a supported import format').waitFor();
  await page.getByRole('button', { name: 'Change file' }).click();
  await page.getByLabel('Choose file').setInputFiles(file('empty.csv', ''));
  await page.getByText('The file is empty.').waitFor();
});

browserTest('files in a zip archive are unpacked', async ({ page }) => {
  await choose(
    page,
    'export.zip',
    zip({ 'export/links.csv': bitly('packed', 'wrapped'), 'export/read me.txt': 'Hello' }),
  );
  await heading(page, '2 links ready to import').waitFor();
  await page.getByLabel('File in archive').selectOption('export/read me.txt');
  await heading(page, 'No links found in this file').waitFor();
});

browserTest('a damaged archive is reported, and another file can be selected', async ({ page }) => {
  const whole = zip({ 'links.csv': bitly('torn') });
  await choose(page, 'torn.zip', Buffer.concat([whole.subarray(0, 40), Buffer.alloc(10, 255), whole.subarray(50)]));
  await page.getByText('Could not read “torn.zip”.').waitFor();
  await page.getByLabel('Choose file').waitFor();
});

browserTest('refused rows are listed with the reason, and saved for a spreadsheet', async ({ page }) => {
  await choose(
    page,
    'bitly.csv',
    `${bitly('fine')}\nMail,mailto:a@example.org,https://bit.ly/mail\nSum,https://example.org/,https://bit.ly/=1+1`,
  );
  await startImport(page);
  await page.getByRole('button', { name: '1 rejected' }).click();
  await page
    .getByRole('row', { name: /mail.*The destination “mailto:a@example.org” is not a valid URL.*rejected/ })
    .waitFor();
  await eventually(() => page.getByRole('row').count(), 2);
  const [saved] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download report' }).click(),
  ]);
  const report = await readFile(await saved.path(), 'utf8');
  assert.match(report, /^\uFEFFRow,Short code,Result,Details\r\n/);
  assert.match(report, /line 3,mail,rejected,[^\n]*mailto/);
  assert.match(report, /,'=1\+1,/, 'spreadsheets do not calculate codes');
});

browserTest('an import continues in another view, which then shows its links', async ({ page, server }) => {
  /** @type {() => void} */
  let resume = () => {};
  const resumed = new Promise((resolve) => (resume = () => resolve(undefined)));
  await server.add({ longUrl: 'https://example.org/earlier', title: 'An earlier link' });
  await choose(page, 'bitly.csv', bitly('patience'));
  await heading(page, '1 link ready to import').waitFor();
  await page.route('**/api/v1/import*', async (route) => {
    await resumed;
    await route.continue();
  });
  await startImport(page);
  await heading(page, 'Importing links').waitFor();
  await page.getByRole('link', { name: 'Settings' }).click();
  await heading(page, 'Settings').waitFor();
  await page.getByRole('link', { name: 'Import & export' }).click();
  await heading(page, 'Importing links').waitFor();
  await page.getByRole('link', { name: 'Links', exact: true }).click();
  await page.getByText('An earlier link').first().waitFor();
  resume();
  await page.getByText('1 link imported').waitFor();
  await page.getByText('Page patience').first().waitFor();
});

browserTest('when the connection breaks, the page still shows the result of the import', async ({ page }) => {
  await choose(page, 'bitly.csv', bitly('tunnel'));
  await heading(page, '1 link ready to import').waitFor();
  await page.route('**/api/v1/import*', async (route) => {
    await route.fetch();
    await page.route('**/api/v1/jobs*', (look) => look.abort(), { times: 1 });
    await route.abort('connectionreset');
  });
  await startImport(page);
  await page.getByText('Connection lost.').waitFor();
  await heading(page, '1 link imported').waitFor();
});

browserTest('an import can be stopped, and keeps the links imported so far', async ({ page, server }) => {
  const codes = Array.from({ length: 20_000 }, (_, i) => `many-${i}`);
  await choose(page, 'bitly.csv', bitly(...codes));
  await heading(page, '20,000 links ready to import').waitFor();
  const network = await page.context().newCDPSession(page);
  await network.send('Network.enable');
  await network.send('Network.emulateNetworkConditions', {
    offline: false,
    latency: 0,
    downloadThroughput: -1,
    uploadThroughput: 200_000,
  });
  await startImport(page);
  await page.getByText(/^[\d,]+ of 20,000$/).waitFor();
  await eventually(async () => (await server.call('GET', 'jobs')).jobs[0].state, 'running');
  await page.getByRole('button', { name: 'Stop' }).click();
  await page.getByText('Stopped.', { exact: true }).waitFor();
  const { jobs } = await server.call('GET', 'jobs');
  assert.equal(jobs[0].state, 'cancelled');
  assert.ok(jobs[0].rows.new < 20_000);
  await page.getByText('without creating duplicates').waitFor();
});

browserTest('all links can be exported', async ({ page, server }) => {
  await server.add({ shortCode: 'leaving', longUrl: 'https://example.org/elsewhere' });
  await page.getByRole('link', { name: 'Settings', exact: true }).click();
  await page.getByRole('link', { name: 'Import & export' }).click();
  const [saved] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('link', { name: 'Links (CSV)' }).click(),
  ]);
  assert.equal(saved.suggestedFilename(), 'goto-links.csv');
  assert.match(await readFile(await saved.path(), 'utf8'), /leaving.*https:\/\/example\.org\/elsewhere/);
});

browserTest(
  'the preview shows what is imported, and what happens to the published short links',
  async ({ page, server }) => {
    await server.call('POST', 'domains', { name: 'known.example' });
    await server.add({ shortCode: 'earlier', longUrl: 'https://example.org/earlier' });
    await choose(
      page,
      'bitly.csv',
      [
        'Bitlink,Custom Link,Title,Long URL,Tags,Engagements',
        'bit.ly/3xYz,go.acme.example/lunch,Lunch menu,https://example.org/lunch,"print, shop",6941',
        'bit.ly/4aBc,,,https://example.org/plain,,',
        'known.example/faq,,,https://example.org/faq,,',
      ].join('\n'),
    );
    await page
      .getByRole('row', { name: /go\.acme\.example\/lunch.*Lunch menu.*print.*shop.*6,941 clicks.*new/ })
      .waitFor();
    await page.getByRole('row', { name: /known\.example\/faq/ }).waitFor();
    await page.getByText('reach Goto once go.acme.example points to this server').waitFor();
    await page.getByText('Short links on bit.ly keep going to Bitly').waitFor();
    const stops = page.getByText('the default domain’s links stop working there');
    await stops.waitFor();
    assert.deepEqual(await warnings(page), []);
    await page.getByLabel('Also serve the links of').check();
    await stops.waitFor({ state: 'detached' });

    await page.getByLabel('Import into domain').selectOption('known.example');
    await page.getByText('The links from go.acme.example go into a different domain').waitFor();
    await page.getByLabel('Import into domain').selectOption('Automatic, without adding domains');
    await page.getByText('The links from go.acme.example go into the default domain').waitFor();
    await page.getByLabel('Import into domain').selectOption('Automatic');
    await page.getByRole('button', { name: 'Add go.acme.example and import into it' }).click();
    await heading(page, '3 links and 1 alias imported').waitFor();
    assert.deepEqual((await server.call('GET', 'links/lunch?domain=go.acme.example')).aliases, ['3xYz']);
    const { domains } = await server.call('GET', 'domains');
    assert.deepEqual(
      domains.map((/** @type {any} */ each) => [each.name, each.useDefaultLinks]),
      [
        ['DEFAULT', false],
        ['known.example', false],
        ['go.acme.example', true],
      ],
    );
  },
);

browserTest(
  'a user who may not import is told why',
  async ({ page, server }) => {
    const { secret } = await server.call('POST', 'secrets', { name: 'Reader', scopes: ['read'] });
    await page.request.post('/-/api/v1/session', { headers: { Origin: server.url }, data: { secret } });
    await page.goto('/-/#/moving');
    await page.getByText('This requires the Admin role').waitFor();
    assert.equal(await page.getByRole('link', { name: 'Import & export' }).count(), 0);
  },
  { signedIn: false },
);

/** Returns a ZIP archive. It has no checksums, because the dashboard does not verify them. */
function zip(/** @type {Record<string, string>} */ files) {
  const parts = [];
  const entries = [];
  let offset = 0;
  for (const [name, text] of Object.entries(files)) {
    const packed = deflateRawSync(text);
    const fields = Buffer.alloc(26);
    fields.writeUInt16LE(20, 0);
    fields.writeUInt16LE(8, 4);
    fields.writeUInt32LE(packed.length, 14);
    fields.writeUInt32LE(text.length, 18);
    fields.writeUInt16LE(name.length, 22);
    const tail = Buffer.alloc(14);
    tail.writeUInt32LE(offset, 10);
    const local = Buffer.concat([Buffer.from('PK\x03\x04'), fields, Buffer.from(name), packed]);
    entries.push(Buffer.from('PK\x01\x02\x14\x00'), fields, tail, Buffer.from(name));
    parts.push(local);
    offset += local.length;
  }
  const directory = Buffer.concat(entries);
  const end = Buffer.alloc(18);
  end.writeUInt16LE(parts.length, 4);
  end.writeUInt16LE(parts.length, 6);
  end.writeUInt32LE(directory.length, 8);
  end.writeUInt32LE(offset, 12);
  return Buffer.concat([...parts, directory, Buffer.from('PK\x05\x06'), end]);
}

browserTest('an import that has lost its session half-way is not uploaded again', async ({ page, server }) => {
  await choose(page, 'bitly.csv', bitly('once'));
  await heading(page, '1 link ready to import').waitFor();
  let uploads = 0;
  await page.route(/\/api\/v1\/import\b/, async (route) => {
    uploads++;
    const response = await route.fetch({ postData: bitly('once') });
    await page.context().clearCookies();
    return route.fulfill({ status: 401, headers: { Location: response.headers()['location'] ?? '' }, json: {} });
  });
  await startImport(page);
  await page.getByText('You were signed out.').waitFor();
  await page.getByLabel('API key').fill(server.secret);
  await page.getByRole('button', { name: 'Sign in with API key' }).click();
  await heading(page, '1 link imported').waitFor();
  assert.equal(uploads, 1);
});
