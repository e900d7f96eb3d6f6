// Runs the example request and the MCP settings that the dashboard shows with a new API key.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { axeViolations } from './support/axe.js';
import { browserTests } from './support/browser.js';

const browserTest = browserTests({ prepare: (server) => server.call('POST', 'domains', { name: 'go.example' }) });

for (const [kind, limits, expected] of /** @type {const} */ ([
  ['a restricted key', { scopes: ['create'], domains: ['go.example'], tags: ['ada’s $5'] }, 'shortUrl'],
  ['an admin key', { scopes: ['admin'] }, 'shortUrl'],
  ['a key that only reads', { scopes: ['read'] }, 'links'],
])) {
  browserTest(`the example request of ${kind} works as shown`, async ({ page, server }) => {
    const json = await server.call('POST', 'secrets', { name: kind, ...limits });
    await page.route('**/api/v1/secrets', (route) =>
      route.request().method() === 'POST' ? route.fulfill({ json }) : route.fallback(),
    );
    await page.goto('/-/#/settings?part=secrets&new=true');
    await page.getByLabel('Name', { exact: true }).fill(kind);
    await page.getByRole('button', { name: 'Create API key' }).click();

    const { stdout } = await promisify(execFile)('sh', ['-c', await page.locator('pre').first().innerText()]);
    assert.ok(expected in JSON.parse(stdout), stdout);
    const reference = await page.getByRole('link', { name: 'API reference' }).getAttribute('href');
    assert.equal((await page.request.get(String(reference))).status(), 200);

    await page.getByText('Connect an AI assistant').click();
    const { url, headers } = JSON.parse(await page.locator('pre').last().innerText()).mcpServers.goto;
    const tools = await fetch(url, {
      method: 'POST',
      headers: { ...headers, 'Content-Type': 'application/json' },
      body: JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'tools/list' }),
    });
    assert.match(await tools.text(), /create_links|find_links/);
    assert.deepEqual(await axeViolations(page), []);
  });
}
