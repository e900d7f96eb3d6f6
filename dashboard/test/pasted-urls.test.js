// Tests where the URLs in a pasted list end.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withUtmInList } from '../src/urls/kept-utm.js';
import { findUrls } from '../src/urls/parse.js';

const A = 'https://a.example/4';
const B = 'https://b.example/';

const found = (/** @type {string} */ line) => findUrls(`${line}\n${B}`);

test('a line keeps the spaces in its URL', () => {
  for (const url of [
    `${A}?utm_campaign=spring sale&x=1`,
    `${A}?name=a  b&x=1&q=red leather boots&y=2`,
    `${A} report.pdf`,
    'mailto:a@example.org?subject=Hello there&body=Hi',
  ]) {
    for (const line of [url, `- ${url}`, `1. ${url},`]) {
      assert.deepEqual(found(line), { urls: [url.replaceAll(' ', '%20'), B], skipped: [] }, line);
    }
  }
});

test('titles, cells and sentences are not part of a URL', () => {
  for (const [before = '', url = '', after = ''] of [
    ['', A, ' Spring sale'],
    ['', `${A}?id=7`, ' spring sale'],
    ['', `${A}?id=7`, ' Q&A'],
    ['', `${A}?utm_source=mail`, ' is good'],
    ['', `${A}?utm_campaign=spring`, ' Our poster'],
    ['', `${A}?utm_campaign=spring`, ' for the newsletter'],
    ['', `${A}?utm_content=hero`, ' 春のセール'],
    ['', `${A}?v=1`, ' (use &t=30 for the start)'],
    ['', `${A}?x=1`, ' or /other?y=1&z=2'],
    ['', A, ' add ?utm_source=fb to this one'],
    ['', `${A}?utm_campaign=spring`, ' (poster)'],
    ['', `${A}?utm_campaign=spring`, '\tsale&x=1'],
    ['See ', `${A}?utm_campaign=spring`, ' for more'],
    ['See ', `${A}?utm_campaign=spring sale&x=1`, ' for more'],
  ]) {
    const skipped = [before.trim(), after.trim()].filter(Boolean);
    assert.deepEqual(found(before + url + after), { urls: [url.replaceAll(' ', '%20'), B], skipped });
  }
});

test('a line can have several URLs', () => {
  assert.deepEqual(findUrls(`${A}?q=a and ${A}?q=b c&x=1, ${B}`), {
    urls: [`${A}?q=a`, `${A}?q=b%20c&x=1`, B],
    skipped: ['and'],
  });
});

test('a UTM field replaces a whole value that has spaces', () => {
  assert.equal(
    withUtmInList(`${A}?utm_campaign=spring sale&x=1 Title\n${B}`, '', { campaign: 'fall' }),
    `${A}?utm_campaign=fall&x=1 Title\n${B}`,
  );
});
