// The Japanese texts of find and replace.

import { number } from '../../numbers.js';

/** @type {Translation} */
export const replace = {
  replace: {
    changed: (n) => `${number(n)}件のリンクを変更しました。`,
    close: '閉じる',
    continues: 'このダイアログを閉じても処理は続きますが、ログアウトすると停止します。',
    examples: '例',
    find: '検索する文字列',
    findInstead: (text) => `${text} を検索`,
    hasWww: (n, text) =>
      `${number(n)}件のリンクは ${text} を使用しているため一致しません。一覧では「www.」が省略されています。`,
    inexact: '古いリンクが検索から漏れている可能性があります。代わりにタグやドメインで絞り込んでください。',
    intro: 'リダイレクトルールとテンプレートも対象ですが、ゴミ箱のリンクは対象外です。置換は元に戻せます。',
    mode: '一致条件',
    modes: {
      host: {
        name: 'ホスト',
        hint: 'このホストにのみ完全一致します。似た名前、パス、クエリには一致しません。',
        find: 'old.example.com',
        replace: 'new.example.com',
      },
      prefix: {
        name: 'URLの前方一致',
        hint: 'パスの区切り単位で一致します。/docs は /docs-old には一致しません。',
        find: 'https://example.com/docs',
        replace: 'https://docs.example.com',
      },
      text: {
        name: 'テキスト',
        hint: 'URL内のすべての該当箇所に一致します。大文字と小文字は区別されます。',
        find: 'utm_source=twitter',
        replace: 'utm_source=x',
      },
    },
    notAllowed: '許可されていないURL',
    ofAll: '編集できるすべてのリンクのリンク先を変更します。',
    ofFiltered: '現在の検索とフィルタに一致するリンクのリンク先を変更します。',
    ofSelected: (n) => `選択した${number(n)}件のリンク先を変更します。`,
    preview: 'プレビュー',
    recent: '最近の置換',
    replaceWith: '置換後の文字列',
    restored: (n) => `${number(n)}件のリンクを復元しました。`,
    searched: (n) => `${number(n)}件のリンクを検索しました。`,
    searching: '検索中…',
    skipped: (n) => `${number(n)}件のリンクをスキップしました。`,
    skippedLinks: 'スキップ対象のリンク',
    start: '置換',
    subdomains: 'サブドメインを含める',
    tooMany: (n) => `選択を${number(n)}件以内にするか、選択を解除してフィルタを使用してください。`,
    willChange: (n) => `${number(n)}件のリンクが変更されます。`,
    willChangeAtLeast: (n) => `${number(n)}件以上のリンクが変更されます。`,
    willSkip: (n) => `${number(n)}件のリンクがスキップされます。`,
  },
};
