// The Simplified Chinese texts that say why the user's role does not allow something.

/** @type {Translation} */
export const limits = {
  limits: {
    title: '不可用',
    ok: '确定',
    read: '您的 API 密钥没有“查看链接”权限。请向管理员索取具有该权限的密钥。',
    create: '此操作需要成员角色，或具有“创建链接”权限的 API 密钥。请向管理员申请权限。',
    write: '此操作需要成员角色，或具有“编辑链接”权限的 API 密钥。请向管理员申请权限。',
    admin: '此操作需要管理员角色，或具有“管理员”权限的 API 密钥。请向管理员申请权限。',
    notOwner: '成员只能更改自己及所在群组的链接。请联系所有者、编辑者或管理员。',
    handOver: '只有编辑者和管理员可以转交某个所有者的全部链接。',
    tags: '标签由所有用户共用，因此只有可访问所有链接的编辑者和管理员才能重命名或删除。',
    utmTemplates: 'UTM 模板由所有用户共用，因此只有可访问所有链接的编辑者和管理员才能更改。',
    export: '限定了域名或标签的 API 密钥无法导出所有链接。请选择要导出的链接。',
  },
};
