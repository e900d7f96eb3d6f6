// Checks that the scripts of the dashboard do not import each other in a cycle.

import assert from 'node:assert/strict';
import { readdir, readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { test } from 'node:test';

const WEB = `${import.meta.dirname}/../src/`;

/** Returns the scripts that a script imports, at its start or on demand. Types in comments do not count. */
async function importsOf(/** @type {string} */ file) {
  const code = (await readFile(WEB + file, 'utf8')).replace(/\/\*\*.*?\*\//gs, '');
  const paths = [...code.matchAll(/\b(?:from|import)\s*\(?'(\.[^']+)'/g)];
  return paths.map(([, path]) => join(dirname(file), String(path)));
}

test('the imports form no cycle', async () => {
  const files = (await readdir(WEB, { recursive: true })).filter((file) => file.endsWith('.js'));
  const imports = await Promise.all(files.map(importsOf));
  const visited = new Set();
  /** @type {string[]} */
  const cycles = [];
  function visit(/** @type {string} */ file, /** @type {string[]} */ importers) {
    if (importers.includes(file)) {
      cycles.push([...importers.slice(importers.indexOf(file)), file].join(' → '));
    } else if (!visited.has(file)) {
      visited.add(file);
      imports[files.indexOf(file)]?.forEach((imported) => visit(imported, [...importers, file]));
    }
  }
  files.forEach((file) => visit(file, []));

  assert.deepEqual(cycles, []);
});
