// The Simplified Chinese texts of find and replace.

import { number } from '../../numbers.js';

/** @type {Translation} */
export const replace = {
  replace: {
    changed: (n) => `已更改 ${number(n)} 个链接。`,
    close: '关闭',
    continues: '关闭此对话框后任务会继续，但退出登录后任务会停止。',
    examples: '示例',
    find: '查找',
    findInstead: (text) => `查找 ${text}`,
    hasWww: (n, text) => `有 ${number(n)} 个链接使用 ${text}，因此不匹配。列表中会隐藏“www.”。`,
    inexact: '搜索可能遗漏了较早的链接。请改为按标签或域名筛选。',
    intro: '范围包括跳转规则和模板，但不包括回收站中的链接。替换后可以撤销。',
    mode: '匹配方式',
    modes: {
      host: {
        name: '主机',
        hint: '只匹配完全相同的主机，不匹配相似的名称、路径或查询参数。',
        find: 'old.example.com',
        replace: 'new.example.com',
      },
      prefix: {
        name: '网址前缀',
        hint: '按完整的路径段匹配，因此 /docs 不匹配 /docs-old。',
        find: 'https://example.com/docs',
        replace: 'https://docs.example.com',
      },
      text: {
        name: '文本',
        hint: '匹配网址中出现的每一处，区分大小写。',
        find: 'utm_source=twitter',
        replace: 'utm_source=x',
      },
    },
    notAllowed: '不允许使用此网址',
    ofAll: '更改您有权编辑的所有链接的目标网址。',
    ofFiltered: '更改符合当前搜索和筛选条件的链接的目标网址。',
    ofSelected: (n) => `更改所选 ${number(n)} 个链接的目标网址。`,
    preview: '预览',
    recent: '最近的替换',
    replaceWith: '替换为',
    restored: (n) => `已恢复 ${number(n)} 个链接。`,
    searched: (n) => `已搜索 ${number(n)} 个链接。`,
    searching: '正在搜索…',
    skipped: (n) => `已跳过 ${number(n)} 个链接。`,
    skippedLinks: '跳过的链接',
    start: '替换',
    subdomains: '包含子域名',
    tooMany: (n) => `最多可选择 ${number(n)} 个链接。也可以取消选择，改用筛选条件。`,
    willChange: (n) => `将更改 ${number(n)} 个链接。`,
    willChangeAtLeast: (n) => `将更改至少 ${number(n)} 个链接。`,
    willSkip: (n) => `将跳过 ${number(n)} 个链接。`,
  },
};
