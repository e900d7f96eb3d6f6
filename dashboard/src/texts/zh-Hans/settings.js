// The Simplified Chinese texts of the two-factor setup, which a server can require during sign-in.

/** @type {Translation} */
export const settings = {
  settings: {
    createdApiKey: { done: '完成' },
    twoFactor: {
      setUpTitle: '设置双重验证',
      required: '此服务器要求启用双重验证。',
      scan: '请使用身份验证器应用或密码管理器扫描此二维码。',
      qrCode: '用于身份验证器应用的二维码',
      typeKey: '如果无法扫描，请输入以下设置密钥：',
      recoveryCodes: '恢复码',
      saveCodes: '保存恢复码',
      saveCodesText: '这些恢复码仅显示一次，请妥善保管。如果无法使用验证器应用，每个恢复码可用于登录一次。',
      download: '下载',
    },
  },
};
