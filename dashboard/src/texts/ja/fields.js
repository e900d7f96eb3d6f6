// The Japanese texts of the link fields.

/** @type {Translation} */
export const fields = {
  fields: {
    shortCode: { label: '短縮コード' },
    redirectOldCode: {
      label: '以前のコードからもリダイレクトする',
      hint: 'オフにすると、以前の短縮リンクは使えなくなります。',
    },
    newDomain: { label: 'ドメイン' },
    longUrl: { label: 'リンク先URL' },
    title: { label: 'タイトル', hint: 'タイトルは共有した統計に表示されます。' },
    note: { label: 'メモ', hint: 'チーム内でのみ表示されます。' },
    tags: { label: 'タグ' },
    enabled: { turnedOff: '無効化', turnedOn: '有効化' },
    validSince: { label: '開始日時' },
    validUntil: { label: '有効期限' },
    forwardQuery: {
      label: 'クエリパラメータを転送',
      hint: '短縮リンクのパラメータ（?color=red など）をリンク先URLに追加します。',
      turnedOff: 'クエリの転送をオフに変更',
      turnedOn: 'クエリの転送をオンに変更',
    },
    redirectStatus: {
      label: 'リダイレクトの種類',
      hint: 'リダイレクトのHTTPステータスコードです。不明な場合はデフォルトのままにしてください。',
    },
    cacheSeconds: {
      label: 'ブラウザキャッシュ（秒）',
      hint: 'キャッシュされたアクセスは計測されず、その後の変更も反映されません。空欄の場合はキャッシュしません。',
    },
    crawlable: {
      label: '検索エンジンを許可',
      hint: '短縮コードが robots.txt に記載され、誰でも閲覧できます。',
      turnedOff: '検索エンジンをブロック',
      turnedOn: '検索エンジンを許可',
    },
    maxVisits: { label: 'アクセス上限', hint: 'この回数に達するとリダイレクトを停止します。空欄の場合は無制限です。' },
    rules: { label: 'ルール' },
    password: { label: 'パスワード', hint: '保存後は表示されません。' },
    hasPassword: { turnedOff: 'パスワードを削除', turnedOn: 'パスワードを設定' },
    ogTitle: { label: 'プレビューのタイトル', hint: '多くのアプリでは半角で約60文字まで表示されます。' },
    ogDescription: { label: 'プレビューの説明' },
    ogImage: {
      label: 'プレビュー画像のURL',
      hint: '公開されている画像を指定してください。推奨サイズは1200×630ピクセルです。',
    },
    extraPath: { label: 'パスの転送' },
    template: { label: 'URLテンプレート', hint: 'パスの各部分には {1}～{9}、パス全体には {path} を使用します。' },
    aliases: { label: 'エイリアス', hint: 'このリンクの別の短縮コードです。設定と統計は共通です。' },
    owner: { label: '所有者' },
    private: { label: '非公開：訪問者はログインが必要', turnedOff: '公開に変更', turnedOn: '非公開に変更' },
    archived: { turnedOff: 'アーカイブを解除', turnedOn: 'アーカイブ' },
  },
};
