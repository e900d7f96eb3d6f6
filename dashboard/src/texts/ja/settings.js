// The Japanese texts of the two-factor setup, which a server can require during sign-in.

/** @type {Translation} */
export const settings = {
  settings: {
    createdApiKey: { done: '完了' },
    twoFactor: {
      setUpTitle: '2要素認証の設定',
      required: 'このサーバーでは2要素認証が必須です。',
      scan: '認証アプリまたはパスワードマネージャーでこのQRコードをスキャンしてください。',
      qrCode: '認証アプリ用のQRコード',
      typeKey: 'スキャンできない場合は、次のセットアップキーを入力してください：',
      recoveryCodes: 'リカバリーコード',
      saveCodes: 'リカバリーコードの保存',
      saveCodesText:
        'これらのコードは一度しか表示されません。安全な場所に保管してください。アプリを使用できなくなった場合、各コードで1回ずつログインできます。',
      download: 'ダウンロード',
    },
  },
};
