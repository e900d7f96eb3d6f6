// The Japanese texts about the effects of an action.

import { number } from '../../numbers.js';

/** @type {Translation} */
export const effects = {
  effects: {
    title: '影響',
    types: {
      'share-revoked': '完全に取り消される統計の共有',
      'share-loses-domain': 'このドメインが完全に外される統計の共有',
      'share-stops': '使用できなくなる統計の共有',
      'key-revoked': '完全に取り消される個人用APIキー',
      'key-loses-links': 'これらのリンクにアクセスできなくなるAPIキー',
      'webhook-loses-events': 'これらのリンクのイベントを受信しなくなるWebhook',
      'user-loses-domain': 'このドメインにアクセスできなくなるユーザー',
      'redirects-stop': '機能しなくなるリダイレクトとアプリリンクファイル',
      'share-handed-over': '新しい所有者に移管される統計の共有',
      'share-stays-public': '公開されたままになる統計の共有',
      'key-stays-valid': 'このユーザーが作成し、有効なまま残るAPIキー',
      'webhook-stays-active': 'このユーザーが作成し、有効なまま残るWebhook',
      'key-creator-unknown': '作成者が不明で、有効なまま残るAPIキー',
      'webhook-creator-unknown': '作成者が不明で、有効なまま残るWebhook',
    },
    hidden: (count) => `非表示の項目：${number(count)}件`,
    changed: '影響が変わりました。続行する前に確認してください。',
    createdBy: (name) => `作成者：${name}`,
    removeDomainTitle: (name) => `${name} を削除しますか？`,
    removeDomainText: 'ドメインとその設定が削除されます。',
    adminSecret:
      'サーバー上のコマンドはこのキーを使用します。取り消すと、サーバーを停止して「goto secrets reset」を実行するまで「goto signin」と「goto users recover」は失敗します。',
  },
};
