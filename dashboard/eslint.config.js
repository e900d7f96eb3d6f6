// Looks for mistakes in the scripts of the dashboard and in their tests.

import js from '@eslint/js';
import globals from 'globals';

export default [
  js.configs.recommended,
  {
    languageOptions: { globals: { ...globals.browser, ...globals.node } },
    rules: {
      'no-unused-vars': ['error', { argsIgnorePattern: '^_' }],
      eqeqeq: 'error',
      'no-console': 'error',
      // French puts a no-break space before some punctuation.
      'no-irregular-whitespace': ['error', { skipTemplates: true }],
      'no-shadow': 'error',
      'no-var': 'error',
      'object-shorthand': 'error',
      'prefer-const': 'error',
      'prefer-template': 'error',
    },
  },
  {
    ignores: ['src/ui/render.js'],
    rules: {
      'no-restricted-imports': [
        'error',
        {
          patterns: [
            {
              group: ['**/lit-html.js'],
              importNames: ['render'],
              message: 'Use ui/render.js, which supports browser translation.',
            },
          ],
        },
      ],
    },
  },
  { files: ['**/dev-server.js'], rules: { 'no-console': 'off' } },
];
