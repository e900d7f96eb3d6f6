// The Simplified Chinese texts about the effects of an action.

import { number } from '../../numbers.js';

/** @type {Translation} */
export const effects = {
  effects: {
    title: '影响',
    types: {
      'share-revoked': '将被永久撤销的统计数据分享',
      'share-loses-domain': '将永久失去此域名的统计数据分享',
      'share-stops': '将失效的统计数据分享',
      'key-revoked': '将被永久撤销的个人 API 密钥',
      'key-loses-links': '将无法访问这些链接的 API 密钥',
      'webhook-loses-events': '将不再接收这些链接事件的 Webhook',
      'user-loses-domain': '将无法访问此域名的用户',
      'redirects-stop': '将失效的跳转设置和应用链接文件',
      'share-handed-over': '将转交给新所有者的统计数据分享',
      'share-stays-public': '仍保持公开的统计数据分享',
      'key-stays-valid': '该用户创建且仍然有效的 API 密钥',
      'webhook-stays-active': '该用户创建且仍然启用的 Webhook',
      'key-creator-unknown': '创建者未知且仍然有效的 API 密钥',
      'webhook-creator-unknown': '创建者未知且仍然启用的 Webhook',
    },
    hidden: (count) => `${number(count)} 项未显示`,
    changed: '影响已发生变化。请先查看再继续。',
    createdBy: (name) => `创建者：${name}`,
    removeDomainTitle: (name) => `移除 ${name}？`,
    removeDomainText: '该域名及其设置将被删除。',
    adminSecret:
      '服务器上的命令使用此密钥。撤销后，“goto signin”和“goto users recover”将失败，直到您停止服务器并运行“goto secrets reset”。',
  },
};
