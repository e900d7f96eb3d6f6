// The Japanese texts of the API's common errors, by problem type, error code and field name.

/** @type {Translation} */
export const problems = {
  problems: {
    details: '技術的な詳細',
    types: {
      unauthenticated: 'ログインしてください。',
      forbidden: 'この操作を行う権限がありません。',
      'not-found': 'この項目は存在しないか、削除されています。',
      'code-taken': 'この短縮コードはすでに使用されています。',
      'in-bin': 'リンクはゴミ箱にあります。先に復元してください。',
      moved: 'リンクの短縮コードが変更されています。新しいコードで編集してください。',
      'code-required': '認証アプリのコードまたはリカバリーコードを入力してください。',
      'wrong-code': 'コードが正しくないか、使用済みです。',
      'passkey-required':
        'このサーバーでは2要素認証が必須です。パスキーでログインしてください。紛失した場合は、管理者に削除を依頼してください。',
      'two-factor-setup-required': 'このサーバーでは2要素認証が必須です。ログインするには設定してください。',
      'sso-only': 'このサーバーではパスワードとパスキーは無効です。シングルサインオンを使用してください。',
      'password-required': 'パスワードが未入力か、正しくありません。',
      'too-many-attempts': 'パスワードまたはコードの試行回数が多すぎます。しばらくしてからもう一度お試しください。',
      outdated: 'リンクが他で変更されました。再読み込みしてから、もう一度お試しください。',
      'quota-used-up': '1時間あたりのリンク作成数の上限に達しました。しばらくしてからもう一度お試しください。',
      failed: 'サーバーでエラーが発生しました。詳細はサーバーのログを確認してください。',
      'not-saved': '変更を保存できませんでした。しばらくしてからもう一度お試しください。',
      'outcome-unknown':
        '変更は保存された可能性がありますが、データベースが時間内に応答しませんでした。やり直す前に結果を確認してください。',
      busy: 'サーバーが混み合っています。しばらくしてからもう一度お試しください。',
    },
    codes: {
      'empty-code': () => '短縮コードを入力してください。',
      'code-too-long': () => '短縮コードが長すぎます。',
      'invalid-character': (character) =>
        `短縮コードに「${character}」は使用できません。文字、数字、ハイフンを使用してください。`,
      'invalid-segment': () =>
        '短縮コードの先頭と末尾に / は使用できません。各部分を空、「.」、「..」にすることもできません。',
      'trailing-plus': () => '短縮コードの末尾に「+」は使用できません。',
      'reserved-code': () => 'この短縮コードはサーバーで予約されています。別のコードを指定してください。',
      'alias-taken': (code) => `短縮コード「${code}」は使用中のため、エイリアスにできません。`,
      'invalid-owner': () => 'ユーザーまたはグループを選択してください。',
      'unknown-owner': (owner) => `ユーザー「${owner}」は存在しません。`,
      'disabled-owner': () => 'このユーザーは無効になっています。',
      'unknown-group': (name) => `グループ「${name}」は存在しません。`,
      'owner-required': () => 'リンクには所有者が必要です。',
      'foreign-owner': () => '新しいリンクの所有者は、自分または所属グループにしてください。',
      'foreign-short-url': () => 'この短縮リンクは別のドメインのものです。短縮コードだけを入力してください。',
      'invalid-length': (limit) => `1～${limit}文字で入力してください。`,
      'invalid-url': () => 'URLが無効です。https://example.com/page のような完全なURLを入力してください。',
      'url-too-long': () => 'URLが長すぎます。',
      'blocked-host': () => 'このサイトへのリンクは、このサーバーでブロックされています。',
      'forbidden-scheme': () =>
        'この種類のURLは使用できません。https:// または http:// で始まるURLを使用してください。',
      'redirect-loop': () => 'URLがこのサーバーを指しているため、リダイレクトがループします。',
    },
    fields: {
      title: 'タイトルが長すぎるか、改行が含まれています。',
      note: 'メモが長すぎるか、使用できない文字が含まれています。',
      validSince: '開始日時は有効期限より前で、1970～9999年の範囲にしてください。',
      validUntil: '有効期限は開始日時より後で、1970～9999年の範囲にしてください。',
      maxVisits: '1以上の整数を入力するか、空欄にしてください。',
      cacheSeconds: '1年以内の秒数を整数で入力してください。',
      ogImage: 'https://example.com/image.png のような画像の完全なURLを入力してください。',
      'session.code': 'コードが正しくないか、使用済みです。',
      'session.password':
        'パスワードは12～256文字で、推測されにくいものにしてください。よく使われるパスワード、連続した文字、名前、メールアドレスは避けてください。',
    },
  },
};
