// The Japanese texts of the create dialog.

/** @type {Translation} */
export const createDialog = {
  createDialog: {
    clear: 'フォームをクリア',
    codeAvailable: 'この短縮コードは使用できます。',
    codeEndsWithPlus: '短縮コードの末尾に「+」は使用できません。',
    codeHint: '空欄の場合は自動生成されます。',
    codesGenerated: 'リンクごとにコードが自動生成されます。',
    codeHasCharacter: (character) => `短縮コードに「${character}」は使用できません。`,
    codeHasEmptySegment: '短縮コードのスラッシュの間を、空、「.」、「..」にすることはできません。',
    codeHasSpace: '短縮コードにスペースは使用できません。',
    codeInTrash: 'この短縮コードはゴミ箱のリンクで使用されています。別のコードを指定してください。',
    codeReserved: (name) => `「${name}」はサーバーで予約されています。別の短縮コードを指定してください。`,
    destinationHint: '複数作成するには、1行に1つずつURLを貼り付けます。',
    duplicateTitle: 'リンクを複製',
    finalUrl: (url) => `訪問者は ${url} に移動します`,
    incompleteDate: '日付と時刻の両方を入力するか、空欄にしてください。',
    noUrl: '短縮リンクのリダイレクト先のURLを入力してください。',
    passwordNotCopied: 'パスワードはコピーされません。新しいリンクを保護するには入力してください。',
    pastDate: '過去の日時です。未来の日時を選ぶか、空欄にしてください。',
    qrForEach: 'リンクごとにQRコードが作成されます。',
    qrNeedsCode: '短縮コードが決まるとQRコードが表示されます。',
    qrOf: (url) => `${url} のQRコード`,
    randomCode: 'ランダムなコードを生成',
    restored: '未保存の入力内容を復元しました。',
    titleFetched: '空欄の場合はページから取得',
    useCode: (code) => `${code} を使用`,
    utm: 'UTMパラメータ',
    utmForAll: 'これらのパラメータはすべてのURLに追加されます。',
  },
};
