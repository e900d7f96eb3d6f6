// The Simplified Chinese texts of the home page.

/** @type {Translation} */
export const home = {
  home: {
    title: '查找链接',
    search: '按名称、标题或目标网址搜索',
    mostUsed: '最常用',
    results: '搜索结果',
    similar: '相似链接',
    create: (code) => `创建链接 ${code}`,
  },
};
