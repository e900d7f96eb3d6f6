// The English texts of find and replace.

import { many } from '../../numbers.js';

const links = (/** @type {number} */ count) => many(count, ['link', 'links']);

export const replace = {
  replace: {
    changed: (/** @type {number} */ count) => `${links(count)} changed.`,
    close: 'Close',
    continues: 'The job continues if you close this dialog, but stops if you sign out.',
    examples: 'Examples',
    find: 'Find',
    findInstead: (/** @type {string} */ text) => `Find ${text}`,
    hasWww: (/** @type {number} */ count, /** @type {string} */ text) =>
      `${many(count, ['link uses', 'links use'])} ${text}, which does not match. The list hides “www.”.`,
    inexact: 'The search may have missed older links. Filter by tag or domain instead.',
    intro: 'Redirect rules and templates are included, but links in the trash are not. You can undo the replacement.',
    mode: 'Match',
    modes: {
      host: {
        name: 'Host',
        hint: 'Matches only this exact host, not a similar name, a path or a query.',
        find: 'old.example.com',
        replace: 'new.example.com',
      },
      prefix: {
        name: 'URL prefix',
        hint: 'Matches whole path segments, so /docs does not match /docs-old.',
        find: 'https://example.com/docs',
        replace: 'https://docs.example.com',
      },
      text: {
        name: 'Text',
        hint: 'Matches every occurrence anywhere in the URL, and is case-sensitive.',
        find: 'utm_source=twitter',
        replace: 'utm_source=x',
      },
    },
    notAllowed: 'URL not allowed',
    ofAll: 'Changes the destinations of all links that you can edit.',
    ofFiltered: 'Changes the destinations of the links that match the current search and filters.',
    ofSelected: (/** @type {number} */ count) =>
      `Changes the destinations of ${many(count, ['selected link', 'selected links'])}.`,
    preview: 'Preview',
    recent: 'Recent replacements',
    replaceWith: 'Replace with',
    restored: (/** @type {number} */ count) => `${links(count)} restored.`,
    searched: (/** @type {number} */ count) => `${links(count)} searched.`,
    searching: 'Searching…',
    skipped: (/** @type {number} */ count) => `${links(count)} skipped.`,
    skippedLinks: 'Skipped links',
    start: 'Replace',
    subdomains: 'Include subdomains',
    tooMany: (/** @type {number} */ count) =>
      `Select at most ${links(count)}, or clear the selection and use filters instead.`,
    willChange: (/** @type {number} */ count) => `${links(count)} will be changed.`,
    willChangeAtLeast: (/** @type {number} */ count) => `At least ${links(count)} will be changed.`,
    willSkip: (/** @type {number} */ count) => `${links(count)} will be skipped.`,
  },
};
