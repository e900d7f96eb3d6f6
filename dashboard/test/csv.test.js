// Tests that the dashboard writes CSV cells as the server does. CsvLinkWriterTest reads the same cases.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { csvOf } from '../src/ui/csv.js';

const CASES = new URL('../../goto-transfer/src/test/resources/csv-cells.json', import.meta.url);

test('no text becomes a formula or another cell', async () => {
  for (const { text, cell } of JSON.parse(await readFile(CASES, 'utf8'))) {
    assert.equal(csvOf([['a', text, 'z']]), `\uFEFFa,${cell},z\r\n`);
  }
});
