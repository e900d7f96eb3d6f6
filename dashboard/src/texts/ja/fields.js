// The Japanese texts of the link fields.

/** @type {Translation} */
export const fields = {
  fields: {
    shortCode: { label: '短縮コード' },
    newDomain: { label: 'ドメイン' },
    longUrl: { label: 'リンク先URL' },
    title: { label: 'タイトル', hint: 'タイトルは共有した統計に表示されます。' },
    note: { label: 'メモ' },
    externalId: { label: '外部ID' },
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
    maxVisits: { label: 'アクセス上限' },
    rules: { label: 'ルール' },
    labelsVariants: { label: 'パターンごとに固有の utm_content を付ける' },
    password: { label: 'パスワード' },
    hasPassword: { turnedOff: 'パスワードを削除', turnedOn: 'パスワードを設定' },
    ogTitle: { label: 'プレビューのタイトル' },
    ogDescription: { label: 'プレビューの説明' },
    ogImage: {
      label: 'プレビュー画像のURL',
      hint: '公開されている画像を指定してください。推奨サイズは1200×630ピクセルです。',
    },
    extraPath: { label: 'パスの転送' },
    template: { label: 'URLテンプレート', hint: 'パスの各部分には {1}～{9}、パス全体には {path} を使用します。' },
    owner: { label: '所有者' },
    private: { label: '非公開：訪問者はログインが必要', turnedOff: '公開に変更', turnedOn: '非公開に変更' },
    archived: { turnedOff: 'アーカイブを解除', turnedOn: 'アーカイブ' },
    confirmVisit: {
      label: '訪問者に確認を求める（メールスキャナー対策）',
      turnedOff: '確認をオフに変更',
      turnedOn: '確認をオンに変更',
    },
    expiredUrl: { label: '期限切れ・上限到達後のリンク先' },
  },
};
