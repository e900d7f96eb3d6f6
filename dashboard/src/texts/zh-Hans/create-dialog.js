// The Simplified Chinese texts of the create dialog.

/** @type {Translation} */
export const createDialog = {
  createDialog: {
    clear: '清空表单',
    codeAvailable: '此短码可用。',
    codeEndsWithPlus: '短码不能以“+”结尾。',
    codeHint: '留空则自动生成。',
    codesGenerated: '将为每个链接自动生成短码。',
    codeHasCharacter: (character) => `短码不能包含“${character}”。`,
    codeHasEmptySegment: '短码中斜杠之间的部分不能为空，也不能是“.”或“..”。',
    codeHasSpace: '短码不能包含空格。',
    codeInTrash: '此短码属于回收站中的链接，请换一个。',
    codeReserved: (name) => `“${name}”是服务器的保留名称，请换一个短码。`,
    destinationHint: '要创建多个链接，请每行粘贴一个网址。',
    duplicateTitle: '创建链接副本',
    finalUrl: (url) => `访客将跳转到 ${url}`,
    incompleteDate: '请同时输入日期和时间，或清空此字段。',
    noUrl: '请输入短链接要跳转到的网址。',
    passwordNotCopied: '密码不会被复制。如需保护新链接，请输入密码。',
    pastDate: '此时间已过。请选择更晚的时间，或清空此字段。',
    qrForEach: '每个链接都有各自的二维码。',
    qrNeedsCode: '链接有短码后即会显示二维码。',
    qrOf: (url) => `${url} 的二维码`,
    randomCode: '随机生成短码',
    restored: '已恢复您未保存的内容。',
    titleFetched: '留空则使用网页标题',
    useCode: (code) => `使用 ${code}`,
    utm: 'UTM 参数',
    utmForAll: '这些参数将添加到每个网址。',
  },
};
