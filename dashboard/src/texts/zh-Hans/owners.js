// The Simplified Chinese texts of the owner picker and of the dialogs that change owners.

import { number } from '../../numbers.js';

/** @type {Translation} */
export const owners = {
  owners: {
    changeTitle: (n) => `更改 ${number(n)} 个链接的所有者`,
    currentOwner: '当前所有者',
    givesAway: '改为此所有者后，您将无法再进行更改。',
    group: '群组',
    handedOver: (n) => `已转交 ${number(n)} 个链接。`,
    handoverIntro:
      '此所有者的全部链接（包括回收站中的链接）都将转交给新所有者。可继续使用的统计数据分享也会一并转交。所有网址保持不变。',
    handoverTitle: (name) => `转交链接：${name}`,
    matches: '匹配结果',
    newOwner: '新所有者',
    noLinks: '没有可转交的链接。',
    noMatches: '无匹配结果',
    ownedBy: (name) => `此链接属于 ${name}。只有所有者、编辑者和管理员可以更改。`,
    ownedByDeleted: '此链接属于已删除的用户。只有编辑者和管理员可以更改。',
    ownedByGroup: (name) => `此链接属于群组 ${name}。只有群组成员、编辑者和管理员可以更改。`,
    required: '请从列表中选择用户或群组。',
    sameOwner: '这是当前所有者，请另选一个。',
    search: '按姓名或邮箱搜索',
    sharesHandedOver: (n) => `已转交 ${number(n)} 个分享。`,
    stillOwns: (name) => `${name} 名下仍有链接，这些链接可继续使用。您可以现在或稍后将其转交给其他用户或群组。`,
    stillShares: (name) =>
      `${name} 名下仍有分享的统计数据，这些分享可继续使用。您可以现在或稍后将其转交给其他用户或群组。`,
    stopped: (n) => `转交 ${number(n)} 个链接后已停止。请重新开始以转交其余链接。`,
    unowned: '此链接没有所有者。只有编辑者和管理员可以更改。',
    you: '您',
  },
};
