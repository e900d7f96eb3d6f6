// Tests the audit log page in the dashboard's settings.

import { browserTests, eventually, eventuallyMatches } from './support/browser.js';

const browserTest = browserTests();

browserTest('the audit log describes events, and can be filtered and paged', async ({ page, server }) => {
  const ada = await server.call('POST', 'users', { name: 'Ada', email: 'ada@example.org', role: 'editor' });
  for (let i = 0; i < 50; i++) {
    await server.call('POST', 'domains', { name: `go${i}.example` });
  }
  await server.call('PATCH', `users/${ada.number}`, { role: 'admin' });
  const rows = page.locator('.items > li');

  await page.goto('/-/#/settings?part=audit');
  await eventuallyMatches(
    () => rows.first().innerText(),
    /API key admin changed the role of Ada\.\s+Role: Editor → Admin.*127\.0\.0\.1/s,
  );
  await eventually(() => rows.count(), 50);
  await page.getByRole('button', { name: 'Older' }).click();
  await rows.filter({ hasText: 'invited Ada' }).getByRole('link', { name: 'Ada' }).click();
  await eventually(() => rows.count(), 2);
  await eventually(() => page.getByLabel('Target').inputValue(), String(ada.number));

  await page.getByLabel('To', { exact: true }).fill('2020-01-01');
  await page.getByText('No events found').waitFor();
});

browserTest(
  'important changes have their own sentences, and a webhook is named by its host',
  async ({ page, server }) => {
    const ben = await server.call('POST', 'users', { name: 'Ben', email: 'ben@example.org', role: 'member' });
    await server.call('PATCH', `users/${ben.number}`, { disabled: true });
    const { id } = await server.call('POST', 'webhooks', { url: 'https://hooks.example/secret', enabled: false });
    await server.call('DELETE', `webhooks/${id}`);

    await page.goto('/-/#/settings?part=audit');
    await page.getByText('disabled Ben.').waitFor();
    await page.getByText('deleted the webhook hooks.example.').waitFor();
  },
);

browserTest('a logo and the users of a handover are described in words', async ({ page, server }) => {
  await server.call('POST', 'domains', { name: 'logo.example' });
  await server.call('PATCH', 'domains/logo.example', { brandLogo: 'data:image/png;base64,iVBORw0KGgo=' });
  const { number } = await server.call('POST', 'users', { name: 'Cy', email: 'cy@example.org', role: 'member' });
  const [{ owner }] = (await server.call('GET', 'owners?search=Cy')).owners;
  await server.call('POST', 'owners/handover', { from: owner, to: 'group:sales' });
  await server.call('DELETE', `users/${number}`);

  await page.goto('/-/#/settings?part=audit');
  await eventuallyMatches(
    () => page.locator('.items').innerText(),
    /From: Cy\s+To: sales.*changed the logo of logo\.example\.\s+Logo: added/s,
  );
});
