// Shows how complete the translations are.
//
//   npm run translations                  one line for each language
//   npm run translations -- fr            the missing and obsolete texts of French
//   npm run translations -- fr links.     only those whose key starts with "links."

import { coverageOf, translated } from './texts.js';

const [tag, prefix = ''] = process.argv.slice(2);

const print = (/** @type {string} */ line) => process.stdout.write(`${line}\n`);

function section(/** @type {string} */ heading, /** @type {string[]} */ lines) {
  const shown = lines.filter((line) => line.startsWith(prefix));
  if (shown.length > 0) {
    print(`${heading}\n${shown.map((line) => `  ${line}\n`).join('')}`);
  }
}

const sourceOf = (/** @type {unknown} */ text) =>
  typeof text === 'function'
    ? String(text)
        .replace(/\/\*\*.*?\*\/ /g, '')
        .replace(/\s+/g, ' ')
    : JSON.stringify(text);

if (tag === undefined) {
  for (const each of translated) {
    print((await coverageOf(each)).summary);
  }
} else if (translated.includes(tag)) {
  const { missing, obsolete, messages, summary } = await coverageOf(tag);
  section(
    'Missing texts:',
    missing.map(({ key, original }) => `${key}: ${sourceOf(original)}`),
  );
  section('Obsolete texts (English has no text with this key and shape):', obsolete);
  section('Server messages that are shown in English:', messages);
  print(summary);
} else {
  process.stderr.write(`There is no translation "${tag}". Use one of these: ${translated.join(', ')}\n`);
  process.exitCode = 2;
}
