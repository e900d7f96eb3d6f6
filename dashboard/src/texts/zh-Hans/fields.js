// The Simplified Chinese texts of the link fields.

/** @type {Translation} */
export const fields = {
  fields: {
    shortCode: { label: '短码' },
    newDomain: { label: '域名' },
    longUrl: { label: '目标网址' },
    title: { label: '标题', hint: '标题会显示在分享的统计数据中。' },
    note: { label: '备注' },
    tags: { label: '标签' },
    enabled: { turnedOff: '已停用', turnedOn: '已启用' },
    validSince: { label: '生效时间' },
    validUntil: { label: '过期时间' },
    forwardQuery: {
      label: '转发查询参数',
      hint: '短链接上的参数（例如 ?color=red）会添加到目标网址。',
      turnedOff: '已关闭查询参数转发',
      turnedOn: '已开启查询参数转发',
    },
    redirectStatus: { label: '跳转类型' },
    cacheSeconds: { label: '浏览器缓存（秒）', hint: '命中缓存的访问不计入统计，也不受之后修改的影响。留空则不缓存。' },
    crawlable: {
      label: '允许搜索引擎抓取',
      hint: '短码会列在 robots.txt 中，任何人都能看到。',
      turnedOff: '已禁止搜索引擎抓取',
      turnedOn: '已允许搜索引擎抓取',
    },
    maxVisits: { label: '访问次数上限' },
    rules: { label: '规则' },
    labelsVariants: { label: '为每个版本设置单独的 utm_content' },
    password: { label: '密码' },
    hasPassword: { turnedOff: '已移除密码', turnedOn: '已设置密码' },
    ogTitle: { label: '预览标题' },
    ogDescription: { label: '预览描述' },
    ogImage: { label: '预览图片网址', hint: '图片必须可公开访问。建议尺寸为 1200 × 630 像素。' },
    extraPath: { label: '路径转发' },
    template: { label: '网址模板', hint: '用 {1} 到 {9} 表示路径的各部分，或用 {path} 表示整个路径。' },
    owner: { label: '所有者' },
    private: { label: '私有：访客必须登录', turnedOff: '已设为公开', turnedOn: '已设为私有' },
    archived: { turnedOff: '已取消归档', turnedOn: '已归档' },
    confirmVisit: {
      label: '要求访客确认（阻止邮件扫描程序）',
      turnedOff: '已关闭访问确认',
      turnedOn: '已开启访问确认',
    },
    expiredUrl: { label: '过期或达到上限后的目标网址' },
  },
};
