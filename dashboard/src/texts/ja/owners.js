// The Japanese texts of the owner picker and of the dialogs that change owners.

import { number } from '../../numbers.js';

/** @type {Translation} */
export const owners = {
  owners: {
    changeTitle: (n) => `${number(n)}件のリンクの所有者を変更`,
    currentOwner: '現在の所有者',
    givesAway: 'この所有者にすると、自分では変更できなくなります。',
    group: 'グループ',
    handedOver: (n) => `${number(n)}件のリンクを移管しました。`,
    handoverIntro:
      'この所有者のリンクを、ゴミ箱内のものも含めてすべて新しい所有者に移管します。引き続き使用できる統計の共有も移管します。URLは変わりません。',
    handoverTitle: (name) => `リンクを移管：${name}`,
    matches: '候補',
    newOwner: '新しい所有者',
    noLinks: '移管するリンクはありませんでした。',
    noMatches: '該当なし',
    ownedBy: (name) => `このリンクの所有者は ${name} です。変更できるのは所有者、編集者、管理者だけです。`,
    ownedByDeleted: 'このリンクの所有者は削除されたユーザーです。変更できるのは編集者と管理者だけです。',
    ownedByGroup: (name) =>
      `このリンクの所有者はグループ ${name} です。変更できるのはそのメンバー、編集者、管理者だけです。`,
    required: '一覧からユーザーまたはグループを選択してください。',
    sameOwner: '現在の所有者です。別の所有者を選択してください。',
    search: '名前またはメールで検索',
    sharesHandedOver: (n) => `${number(n)}件の共有を移管しました。`,
    stillOwns: (name) =>
      `${name} が所有するリンクが残っており、引き続き使用できます。今すぐ、または後でユーザーやグループに移管できます。`,
    stillShares: (name) =>
      `${name} が共有した統計が残っており、引き続き使用できます。今すぐ、または後でユーザーやグループに移管できます。`,
    stopped: (n) =>
      `${number(n)}件のリンクを移管したところで停止しました。残りを移管するには、もう一度実行してください。`,
    unowned: 'このリンクには所有者がいません。変更できるのは編集者と管理者だけです。',
    you: '自分',
  },
};
