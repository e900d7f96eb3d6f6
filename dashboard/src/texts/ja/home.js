// The Japanese texts of the home page.

/** @type {Translation} */
export const home = {
  home: {
    title: 'リンクを探す',
    search: '名前、タイトル、リンク先で検索',
    mostUsed: 'よく使われるリンク',
    results: '検索結果',
    similar: '類似のリンク',
    create: (code) => `リンク ${code} を作成`,
  },
};
