import assert from 'node:assert/strict';
import { axeViolations } from './support/axe.js';
import { browserTests, eventually, eventuallyMatches } from './support/browser.js';

const browserTest = browserTests({ flags: ['-schemes', 'mailto'] });

const RULE = (/** @type {string} */ path, /** @type {object[]} */ ...conditions) => ({
  longUrl: `https://example.org/${path}`,
  conditions,
});

const IOS = { type: 'device', value: 'ios' };

/** Creates a link, and opens its redirect rules. */
async function open(
  /** @type {import('./support/browser.js').Fixture} */ { page, server },
  /** @type {string} */ shortCode,
  rules = /** @type {object[]} */ ([]),
) {
  await server.add({ shortCode, longUrl: 'https://example.org/own', rules });
  await page.goto(`/-/#/link?code=${shortCode}&tab=rules`);
}

/** Clicks Save, and returns the rules that the server has stored. */
async function save(
  /** @type {import('./support/browser.js').Fixture} */ { page, server },
  /** @type {string} */ code,
) {
  const saved = page.waitForResponse((response) => response.request().method() === 'PATCH');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  assert.equal((await saved).status(), 200);
  return (await server.call('GET', `links/${code}`)).rules;
}

browserTest(
  'a rule is written like a sentence: if the device is an iPhone and the language is German, go to …',
  async (fixture) => {
    const { page } = fixture;
    await open(fixture, 'sentence');
    await page.getByRole('button', { name: 'Add rule' }).click();
    const rule = page.getByRole('group', { name: 'Rule 1' });
    await rule.getByRole('button', { name: 'the device is' }).click();
    await rule.getByRole('checkbox', { name: 'an iPhone or iPad' }).check();
    await rule.getByRole('button', { name: 'Add condition' }).click();
    await rule.getByLabel('Condition 2', { exact: true }).selectOption('the language is');
    await rule.getByRole('button', { name: 'the language is' }).click();
    await rule.getByRole('searchbox').fill('germ');
    await rule.getByRole('searchbox').press('Enter');
    await rule.getByRole('button', { name: 'the language is German' }).waitFor();
    await rule.getByLabel('redirect to').fill('https://example.org/app');
    assert.deepEqual(await save(fixture, 'sentence'), [RULE('app', IOS, { type: 'firstLanguage', value: 'de' })]);
  },
);

browserTest('days and hours are picked, and the tester shows the time in their zone', async (fixture) => {
  const { page } = fixture;
  const city = { type: 'city', value: 'Munich' };
  await open(fixture, 'menu', [RULE('lunch', { type: 'time', name: 'UTC', value: 'sun-fri 11:00-24:00' }, city)]);
  await page.getByText('the server has no city database').waitFor();
  await page.getByRole('button', { name: 'Tue', pressed: true }).click();
  await page.getByLabel('until', { exact: true }).fill('14:30');
  await page.getByRole('button', { name: 'Add hours' }).click();
  await page.getByText('Select days').waitFor();
  await page.getByRole('button', { name: 'Sat' }).nth(1).click();
  await page.getByLabel('Time zone').selectOption('Europe/Berlin');
  assert.deepEqual(await axeViolations(page), []);
  const value = 'mon 11:00-14:30,wed-fri 11:00-14:30,sun 11:00-14:30,sat';
  assert.deepEqual(await save(fixture, 'menu'), [RULE('lunch', { type: 'time', name: 'Europe/Berlin', value }, city)]);

  await page.getByText('Test rules').click();
  await page.getByLabel('City', { exact: true }).fill('munich');
  await page.getByLabel('Time (default: now)').fill('2030-06-01T12:00');
  await page.getByText(/Mon\/Wed–Fri\/Sun 11:00–14:30 or Sat \(Europe\/Berlin\)\s+\(actual: Sat/).waitFor();
  await page.getByText('Rule 1 applies').waitFor();
  assert.equal(await page.locator('.hours').count(), 2);
});

browserTest('a list of cities gets a warning, and a whole day can come before other hours', async (fixture) => {
  const { page } = fixture;
  await open(fixture, 'weekend', [
    RULE('open', { type: 'time', name: 'UTC', value: 'sat' }, { type: 'city', value: 'Ulm' }),
  ]);
  await page.getByRole('button', { name: 'Add hours' }).click();
  await page.getByRole('button', { name: 'Sun' }).nth(1).click();
  await page.getByLabel('All day').nth(1).uncheck();
  await page.getByLabel('from', { exact: true }).fill('10:00');
  await page.getByLabel('until', { exact: true }).fill('14:00');
  await page.getByPlaceholder('Munich').first().fill('Ulm, Bonn');
  assert.match(JSON.stringify(await save(fixture, 'weekend')), /sat 00:00-24:00,sun 10:00-14:00/);
  assert.ok(await page.getByLabel('All day').first().isChecked());
  await page.getByText(/add a separate rule for each\.$/).waitFor();
});

browserTest('an incomplete rule stays on the page with a warning, and is not saved', async (fixture) => {
  const { page } = fixture;
  await open(fixture, 'half', [RULE('app', IOS)]);
  await page.getByRole('button', { name: 'Add rule' }).click();
  const half = page.getByRole('group', { name: 'Rule 2' });
  await half.getByLabel('redirect to').fill('https://');
  await half.getByText('Select a device.').waitFor();
  await half.getByText('is incomplete and will not be saved').waitFor();
  await page.getByRole('group', { name: 'Rule 1' }).getByLabel('redirect to').fill('https://example.org/new');
  assert.deepEqual(await save(fixture, 'half'), [RULE('new', IOS)]);
  await eventually(() => half.getByLabel('redirect to').inputValue(), 'https://');
});

browserTest('a rule that is being changed stays as it was until the change is complete', async (fixture) => {
  const { page } = fixture;
  await open(fixture, 'change', [RULE('one', IOS), RULE('two', IOS)]);
  await page.getByRole('group', { name: 'Rule 1' }).getByLabel('redirect to').fill('');
  await page.getByText('Its last complete version is kept').waitFor();
  await page.getByRole('group', { name: 'Rule 2' }).getByLabel('redirect to').fill('https://example.org/three');
  assert.deepEqual(await save(fixture, 'change'), [RULE('one', IOS), RULE('three', IOS)]);
});

browserTest('rules are moved and removed with the keyboard, and a removal can be undone', async (fixture) => {
  const { page } = fixture;
  await open(fixture, 'keys', [RULE('one', IOS), RULE('two', IOS), RULE('three', IOS)]);
  const targets = async () =>
    Promise.all((await page.getByLabel('redirect to').all()).map((field) => field.inputValue()));
  await page.getByRole('button', { name: 'Move rule 3 up' }).press('Enter');
  // The focus follows the moved rule, which is now rule 2.
  await page
    .locator(':focus')
    .and(page.getByRole('button', { name: 'Move rule 2 up' }))
    .press('Enter');
  await page
    .locator(':focus')
    .and(page.getByRole('button', { name: 'Move rule 1 down' }))
    .waitFor();
  assert.deepEqual(
    (await targets()).map((each) => each.slice(20)),
    ['three', 'one', 'two'],
  );
  await page.getByRole('button', { name: 'Remove rule 1' }).press('Enter');
  await page
    .locator(':focus')
    .and(page.getByRole('button', { name: 'Add rule' }))
    .waitFor();
  await page.getByRole('button', { name: 'Undo' }).press('Enter');
  await page.getByRole('group', { name: 'Rule 3' }).waitFor();
  assert.deepEqual(await save(fixture, 'keys'), [RULE('three', IOS), RULE('one', IOS), RULE('two', IOS)]);
});

browserTest(
  'each kind of condition has its fields, and keeps values that were set through the API',
  async (fixture) => {
    const { page } = fixture;
    const conditions = [
      { type: 'device', value: 'android,ios' },
      { type: 'browser', value: 'firefox' },
      { type: 'language', value: 'de-CH' },
      { type: 'country', value: 'DE,AT' },
      { type: 'address', value: '10.0.0.0/8,2001:db8::/32' },
      { type: 'query', name: 'ref', value: null },
      { type: 'date', value: '2026-01-31T12:00:00Z/..' },
      { type: 'share', value: '33.33' },
    ];
    await open(fixture, 'kinds', [RULE('all', ...conditions)]);
    await page.getByRole('button', { name: 'an Android device or an iPhone or iPad' }).waitFor();
    await page.getByRole('button', { name: 'the browser is Firefox' }).waitFor();
    await page.getByRole('button', { name: 'German (Switzerland)' }).waitFor();
    await page.getByRole('button', { name: 'Germany or Austria' }).waitFor();
    await eventually(
      () => page.getByLabel('the IP address is in', { exact: true }).inputValue(),
      '10.0.0.0/8,2001:db8::/32',
    );
    await eventually(() => page.getByLabel('from', { exact: true }).inputValue(), '2026-01-31T13:00');
    await eventually(() => page.getByLabel('Percentage of visitors').inputValue(), '33.33');
    await page.getByLabel('Parameter value').fill('mail');
    const changed = conditions.map((each) => (each.type === 'query' ? { ...each, value: 'mail' } : each));
    assert.deepEqual(await save(fixture, 'kinds'), [RULE('all', ...changed)]);
  },
);

browserTest('"Test rules" shows where a visitor would be redirected, and which conditions match', async (fixture) => {
  const { page } = fixture;
  await open(fixture, 'try', [RULE('app', IOS, { type: 'language', value: 'de' })]);
  await page.getByText('Test rules').click();
  await page.getByLabel('Device and browser').selectOption('iPhone, Safari');
  const answer = page.getByRole('status').filter({ hasText: 'This visitor is redirected to' });
  await answer.getByText('https://example.org/own').waitFor();
  await answer.getByText('the browser does not accept this language').waitFor();
  await page.getByRole('combobox', { name: /^Language/ }).selectOption('German');
  await answer.getByText('Rule 1 applies').waitFor();
  await eventually(() => answer.getByText('https://example.org/app').first().isVisible(), true);
});

browserTest('a link that ranks languages can get more such rules, which the tester ranks', async (fixture) => {
  const { page } = fixture;
  const prefers = (/** @type {string} */ value) => RULE(value, { type: 'preferredLanguage', value });
  await open(fixture, 'rank', [RULE('en', { type: 'language', value: 'en' }), prefers('fr')]);
  const typeOf = (/** @type {string} */ name) =>
    page.getByRole('group', { name }).getByLabel('Condition 1', { exact: true });
  assert.equal(
    await typeOf('Rule 2').locator('option[value$="anguage"]').first().getAttribute('value'),
    'preferredLanguage',
  );
  await typeOf('Rule 1').selectOption('preferredLanguage');
  await eventually(() => typeOf('Rule 2').locator('option[value="language"]').count(), 0);
  assert.deepEqual(await save(fixture, 'rank'), [prefers('en'), prefers('fr')]);

  await page.getByText('Test rules').click();
  await page.getByRole('combobox', { name: /^Language/ }).selectOption('fr');
  await page.getByRole('combobox', { name: 'Second language' }).selectOption('en');
  await page.getByText('the browser prefers the language of another rule').waitFor();
  await page.getByText('Rule 2 applies').waitFor();
});

browserTest('the tester weights a second language as browsers do', async (fixture) => {
  const { page } = fixture;
  const main = (/** @type {string} */ value) => RULE(value, { type: 'mainLanguage', value });
  await open(fixture, 'main', [main('de'), main('fr-CH')]);
  await page.getByText('Test rules').click();
  assert.equal(await page.locator('option[value="preferredLanguage"]').count(), 0);
  await page.getByRole('combobox', { name: /^Language/ }).selectOption('fr-CH');
  await page.getByRole('combobox', { name: 'Second language' }).selectOption('de');
  await page.getByText('Rule 2 applies').waitFor();
  await page.getByText('not a main language of the browser').waitFor();
  await page.getByRole('combobox', { name: /^Language/ }).selectOption('fr');
  await page.getByText('Rule 1 applies').waitFor();
});

browserTest(
  'a country is found by the beginning of its name, and is marked if the server knows no countries',
  async (fixture) => {
    const { page } = fixture;
    await open(fixture, 'country', [RULE('local', { type: 'country', value: 'FR' })]);
    const warning = page.getByText('This condition never matches');
    await eventuallyMatches(() => warning.innerText(), /-geoip-url, -geoip, -country-header/);
    await page.getByRole('button', { name: 'the country is' }).click();
    for (const typed of ['ger', 'at', 'zea']) {
      await page.getByRole('searchbox').fill(typed);
      await page.getByRole('searchbox').press('Enter');
    }
    assert.deepEqual(await save(fixture, 'country'), [RULE('local', { type: 'country', value: 'FR,DE,AT,NZ' })]);
    await page.route('**/session', async (route) =>
      route.fulfill({ json: { ...(await (await route.fetch()).json()), features: { countries: true } } }),
    );
    await page.reload();
    await page.getByRole('button', { name: 'the country is' }).waitFor();
    assert.equal(await warning.count(), 0);
  },
);

browserTest('a read-only user sees the rules as sentences', async (fixture) => {
  const { page, server } = fixture;
  const { secret } = await server.call('POST', 'secrets', { name: 'reader', scopes: ['read'] });
  await page.request.post('/-/api/v1/session', { headers: { Origin: server.url }, data: { secret } });
  await page.reload();
  await open(fixture, 'reader', [RULE('app', IOS)]);
  await page.getByText('If the device is an iPhone or iPad, redirect to https://example.org/app').waitFor();
  assert.equal(await page.getByRole('button', { name: 'Add rule' }).count(), 0);
});

const share = (/** @type {string} */ value) => ({ type: 'share', value });

browserTest('the UTM parameters apply to all web destinations, unless a rule has its own', async (fixture) => {
  const { page, server } = fixture;
  const app = { longUrl: 'mailto:app@example.org', conditions: [IOS] };
  await server.add({
    shortCode: 'campaign',
    longUrl: 'https://example.org/a?utm_source=mail&utm_campaign=old',
    template: 'https://example.org/{1}',
    rules: [RULE('ios?utm_source=own', IOS), app],
  });
  const targets = async () => {
    const { rules, template } = await server.call('GET', 'links/campaign');
    return [...rules.map((/** @type {{longUrl: string}} */ rule) => rule.longUrl), template];
  };
  const expected = (/** @type {string} */ name) => [
    `https://example.org/ios?utm_source=own&utm_campaign=${name}`,
    app.longUrl,
    `https://example.org/b?utm_source=mail&utm_campaign=${name}`,
    `https://example.org/{1}?utm_source=mail&utm_campaign=${name}`,
  ];
  await page.goto('/-/#/link?code=campaign&tab=rules');
  await page.getByRole('button', { name: 'Add A/B test' }).click();
  const variant = page.getByRole('table', { name: 'A/B test' });
  await variant.getByRole('textbox', { name: 'Variant B' }).fill('https://example.org/b');
  await variant.getByText('+ utm_source=mail, utm_campaign=old').waitFor();
  await save(fixture, 'campaign');
  assert.deepEqual(await targets(), [
    'https://example.org/ios?utm_source=own',
    app.longUrl,
    'https://example.org/b?utm_source=mail&utm_campaign=old',
    'https://example.org/{1}',
  ]);

  await page.locator('.save-bar').waitFor({ state: 'hidden' });
  await page.getByRole('link', { name: 'Edit', exact: true }).click();
  await page.getByLabel('Campaign', { exact: true }).fill('new');
  await page.locator('.full-url').getByText('b?utm_source=mail&utm_campaign=new').waitFor();
  await save(fixture, 'campaign');
  assert.deepEqual(await targets(), expected('new'));

  await page.locator('.save-bar').waitFor({ state: 'hidden' });
  await page.goto('/-/#/links');
  await page.getByRole('checkbox', { name: /campaign/ }).check();
  await page.getByRole('button', { name: 'Edit', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Change destination' }).click();
  await page.getByRole('dialog').getByLabel('Destination URL').fill('https://example.org/c?utm_campaign=bulk');
  const addRule = async (/** @type {string} */ name) => {
    const { rules } = await server.call('GET', 'links/campaign');
    await server.call('PATCH', 'links/campaign', {
      rules: [...rules, { ...app, longUrl: `mailto:${name}@example.org` }],
    });
  };
  await addRule('first');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await eventually(targets, expected('bulk').toSpliced(3, 0, 'mailto:first@example.org'));
  await addRule('second');
  await page.getByRole('button', { name: 'Undo' }).click();
  await eventually(targets, expected('new').toSpliced(3, 0, 'mailto:first@example.org', 'mailto:second@example.org'));
});

browserTest('an A/B test is a table with the real shares and the clicks of the test', async (fixture) => {
  const { page, server } = fixture;
  const shares = () =>
    page.getByRole('spinbutton').evaluateAll((all) => all.map((each) => /** @type {HTMLInputElement} */ (each).value));
  await open(fixture, 'table', [RULE('app', IOS)]);
  await page.getByRole('button', { name: 'Add A/B test' }).click();
  await page.getByRole('button', { name: 'Add variant' }).click();
  await page.getByRole('textbox', { name: 'Variant C' }).fill('https://example.org/c');
  await eventually(shares, ['33.34', '33.33', '33.33']);
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await page.getByText('Variant B: Enter a full URL').waitFor();
  await page.getByRole('textbox', { name: 'Variant B' }).fill('https://example.org/b');
  await page.getByRole('spinbutton', { name: 'Variant B' }).fill('33');
  await page.getByRole('spinbutton', { name: 'Variant C' }).fill('33');
  await page.getByRole('button', { name: 'Remove variant B' }).click();
  await eventually(shares, ['67', '33']);
  await page.getByRole('button', { name: 'Undo' }).click();
  await eventually(shares, ['34', '33', '33']);
  assert.deepEqual(await save(fixture, 'table'), [RULE('app', IOS), RULE('b', share('33')), RULE('c', share('49.25'))]);

  const { changedAt, ruleIds } = await server.call('GET', 'links/table');
  const click = (/** @type {string} */ rule, seconds = 1) => ({
    time: new Date(Date.parse(changedAt) + seconds * 1000).toISOString(),
    shortCode: 'table',
    rule,
  });
  await server.import('clicks', [click('default', -1), click('default'), click(ruleIds[0]), click(ruleIds[2])]);
  await page.reload();
  await eventually(
    () => page.locator('.variants .result').allInnerTexts(),
    ['1 visit sent', '0 visits sent', '1 visit sent'],
  );
  assert.deepEqual(await axeViolations(page), []);
  await server.import('clicks', [click(ruleIds[2], 2)]);
  await page.locator('.link-tabs').getByText('Statistics').click();
  await eventually(
    async () => (await page.locator('.destination-label').allTextContents()).sort(),
    ['example.org/app', 'example.org/c', 'example.org/own'],
  );
  await page.locator('.link-tabs').getByText('Redirect rules').click();
  await page.getByRole('row').last().getByRole('button', { name: 'Keep this variant' }).click();
  assert.deepEqual(await save(fixture, 'table'), [RULE('app', IOS)]);
  assert.equal((await server.call('GET', 'links/table')).longUrl, 'https://example.org/c');
});

browserTest('shares that come before another rule stay rules, and one of them can be kept', async (fixture) => {
  const { page, server } = fixture;
  await open(fixture, 'ab', [RULE('b', share('33')), RULE('c', share('33')), RULE('app', IOS)]);
  await page.getByRole('group', { name: 'Rule 2' }).getByRole('button', { name: 'Keep this variant' }).click();
  assert.deepEqual(await save(fixture, 'ab'), [RULE('app', IOS)]);
  assert.equal((await server.call('GET', 'links/ab')).longUrl, 'https://example.org/c');
});

browserTest('reordering rules keeps their URLs, and a removed UTM parameter stays removed', async (fixture) => {
  const { page, server } = fixture;
  const [plain, tagged] = [RULE('plain', IOS), RULE('b?utm_source=mail&utm_term=x', IOS, share('50'))];
  const template = 'https://example.org/{1}';
  const longUrl = 'https://example.org/?utm_source=mail&utm_term=x';
  await server.add({ shortCode: 'order', longUrl, template, rules: [plain, tagged] });
  await page.goto('/-/#/link?code=order&tab=rules');
  await page.getByLabel('redirect to').last().fill('https://example.org/b?utm_source=mail');
  await page.locator('.rule [id$=-down]').first().click();
  assert.deepEqual(await save(fixture, 'order'), [RULE('b?utm_source=mail', IOS, share('50')), plain]);
  assert.equal((await server.call('GET', 'links/order')).template, template);
});

browserTest("a kept variant's own UTM values do not spread to the other rules", async (fixture) => {
  const { page, server } = fixture;
  const [variant, app] = [RULE('b?utm_campaign=old&utm_content=b', share('50')), RULE('app?utm_campaign=new', IOS)];
  await server.add({ shortCode: 'kept', longUrl: 'https://example.org/?utm_campaign=new', rules: [variant, app] });
  await page.goto('/-/#/link?code=kept&tab=rules');
  await page.getByRole('group', { name: 'Rule 1' }).getByRole('button', { name: 'Keep this variant' }).click();
  assert.deepEqual(await save(fixture, 'kept'), [app]);
  assert.equal((await server.call('GET', 'links/kept')).longUrl, variant.longUrl);
});
