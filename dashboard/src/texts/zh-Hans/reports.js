// The Simplified Chinese texts of import reports and failed jobs, by code.

import { number } from '../../numbers.js';

const quoted = (/** @type {string[]} */ values) => values.map((value) => `“${value}”`).join('、');

/** @type {Record<string, string>} */
const RESTRICTIONS = {
  private: '私有',
  password: '密码',
  disabled: '已停用',
  trash: '在回收站中',
  validSince: '生效时间',
  validUntil: '过期时间',
  maxVisits: '访问次数上限',
};

const restrictions = (/** @type {string[]} */ names) => names.map((name) => RESTRICTIONS[name] ?? name).join('、');

/** The texts by the code of a row, a warning or a job. @type {Record<string, (values: string[]) => string>} */
export const CODES = {
  'missing-code': () => '缺少短码。',
  'repeated-url': (url) => `另一行已使用为${quoted(url)}生成的短码。请为此行指定单独的短码。`,
  'missing-url': () => '缺少目标网址。',
  'invalid-code': () => '短码是保留名称、过长或包含空格等不允许的字符。',
  'invalid-url': (url) => `目标网址${quoted(url)}无效，或此服务器不允许使用。`,
  'invalid-tag': (tag) => `标签${quoted(tag)}无效。`,
  'invalid-value': (value) => `值${quoted(value)}无效。`,
  'text-too-long': ([limit]) => `标题或备注超过了 ${limit} 个字符。`,
  'date-order': () => '过期时间必须晚于生效时间。',
  'extra-cells': () => '此行的单元格比表头多，可能是某段文本缺少引号。',
  'password-missing': () => '该链接的密码无法从此文件导入。请重新创建链接。',
  'rules-missing': () => '此文件不含该链接的跳转规则。请改为导出“链接（Goto）”。',
  inactive: () => '该链接未处于生效状态，因此被跳过。',
  'unknown-link': ([count]) => `此处不存在该链接或其域名，因此跳过 ${number(Number(count))} 次点击。`,
  'relative-url': (url) => `目标网址${quoted(url)}只是一个路径。请输入其所属的网站。`,
  'unsupported-pattern': (source) => `无法导入匹配模式${quoted(source)}。通配符和占位符必须是路径末尾的完整路径段。`,
  'unsupported-template': (url) => `无法导入目标网址${quoted(url)}中的占位符。`,
  'unsupported-rule': (what) => `该规则使用了无法导入的${quoted(what)}。`,
  'source-query': (source) => `${quoted(source)}包含查询参数或片段，但短码只能是路径。`,
  'root-rule': (source) => `${quoted(source)}表示首页或整个网站。请改为在域名设置中配置此跳转。`,
  'conditional-rule': (condition) => `该规则依赖无法导入的条件${quoted(condition)}。`,
  'not-a-redirect': (what) => `该规则是重写或错误页（${what.join()}），而不是跳转。`,

  'code-taken': ([url]) => `该短码在此服务器上的目标网址不同${url ? `：${url}` : '。'}`,
  'duplicate-code': ([row]) =>
    row
      ? `该短码已在文件前面（${position(row)}）出现，且目标网址不同。请修改其中一行的短码。`
      : '该短码已在文件前面出现，且目标网址不同。',
  'mismatched-row': ([column]) =>
    `“${column}”单元格与此行的“shortUrl”不符。如需添加链接，请清空“shortUrl”和“exportedAs”。如需重命名或移动链接，请在 Goto 中编辑。`,
  'missing-link': () => '导出的链接已被永久删除，或位于其他服务器。如果其短码未被占用，可选择“跳过”来创建。',
  'existing-link': (fields) => `此短码已存在，且值不同（${fields.join('、')}）。请使用其他短码，或导出该链接后再编辑。`,
  'deleted-link': () =>
    '此链接或别名已在此处删除。如需恢复链接，请在不更新现有链接的情况下导入；如需恢复别名，请将其重新添加到链接。',
  renamed: (code) => `该短码已被使用，链接改用短码${quoted(code)}。`,

  'second-code': (urls) => `附加短链接不会导入：${urls.join('、')}`,
  'more-public': ([code, ...lost]) => `“${code}”的公开范围会扩大。以下限制会被移除或更改：${restrictions(lost)}`,
  'stays-public': ([code, ...missing]) =>
    `“${code}”的公开范围仍比文件中的大。以下限制不会应用：${restrictions(missing)}`,
  'stays-private': (code) => `${quoted(code)}仍为私有，因为此行并非来自其当前版本。如需公开，请编辑该链接。`,
  'ends-earlier': ([code, ...limits]) =>
    `“${code}”会比文件中的设置更早失效（${restrictions(limits)}）。请编辑该链接，或选择“更新”。`,
  'other-creation-time': ([code]) => `“${code}”导入时的创建时间不同，因此其值保持不变。`,
  'not-in-source': ([count, ...codes]) => `此来源中没有的已导入链接将保留（共 ${count} 个）：${quoted(codes)}`,
  'update-conflict': ([code, ...fields]) => `“${code}”与在此处所做的更改冲突。以下字段保持不变：${fields.join('、')}`,
  'outdated-row': ([code]) => `此行早于“${code}”的最近一次更改，因此其密码保持不变。如需移除密码，请编辑该链接。`,
  'in-trash': ([code]) => `“${code}”仍在回收站中。恢复该链接后才会跳转。`,
  'alias-kept': ([code, ...aliases]) => `导入不会删除短链接，因此“${code}”会保留以下别名：${quoted(aliases)}`,
  'domain-stays-public': (name) =>
    `域名${quoted(name)}在文件中为私有，但在此处仍为公开。只有此次导入保存的链接会设为私有。`,
  'domain-added': ([host]) =>
    `将 ${host} 解析到此服务器后，该域名上现有的短链接即可到达 Goto。请在导入后更改其 DNS 记录。`,
  'unknown-host': ([host]) =>
    `来自 ${host} 的链接会导入默认域名。将 ${host} 解析到此服务器后，现有的短链接即可到达 Goto。`,
  'provider-host': ([host, provider]) =>
    `您无法将 ${host} 解析到此服务器，因此其短链接仍由 ${provider} 处理。导入的副本在此服务器上使用相同的短码。`,
  'other-domain': ([host]) => `来自 ${host} 的链接会导入其他域名，因此无法通过现有的短链接访问。`,
  'hides-default-links': ([host]) =>
    `如果 ${host} 已解析到此服务器，默认域名的链接将在该域名上失效，除非新域名沿用这些链接。`,
  'hides-parent-links': ([host]) => `${host} 将成为独立的域名，因此不带“www.”的域名的链接将在该域名上失效。`,
  'hides-default-link': ([code, host]) => `${host} 上的“${code}”会优先于默认域名中短码相同但目标网址不同的链接。`,
  'hides-similar-code': ([code]) => `“${code}”会优先于短码拼写相近但目标网址不同的链接。`,
  'hides-forwarded-path': ([code]) => `“${code}”会接管原先由另一个链接转发到其他目标网址的路径。`,
  'lacks-default-links': ([host]) =>
    `在原服务中，默认域名的链接也可在 ${host} 上使用。如需继续使用，请在 ${host} 的设置中开启“沿用默认域名的链接”。`,
  'read-only-cell': ([code, column]) => `“${column}”列无法在电子表格中修改，因此“${code}”保留原值。`,
  'admin-added': ([name]) => `导入将添加管理员“${name}”。`,
  'key-added': ([name, scopes, user]) => `导入将添加${user ? `“${user}”的` : ''} API 密钥“${name}”（${scopes}）。`,
  'shared-again': ([code]) => `“${code}”已分享的统计数据会重新公开。您可以在设置中撤销。`,
  'outcome-unknown': (code) => `链接${quoted(code)}可能已保存。为保险起见，请再导入一次。`,
  'separate-link': (code) => `附加短码${quoted(code)}不能作为别名，将视为单独的链接。`,
  'combined-rules': (code) => `${quoted(code)}的多条规则会合并为一个链接。`,
  'combined-settings': (code) =>
    `${quoted(code)}的多条规则会合并为一个链接，且只采用其中一条的状态码和查询参数转发设置。`,
  'derived-url': ([code, url]) => `“${code}”后不带路径时会跳转到 ${url}`,
  'hidden-rule': ([code, prefix]) => `原先，排在前面的“${prefix}”规则会先匹配“${code}”。在 Goto 中，较长的短码优先。`,
  'narrowed-rule': (source) => `${quoted(source)}对应的链接能匹配的网址比原规则少。`,
  'literal-pattern': (text) => `${quoted(text)}会作为文本导入，而不是通配符或占位符。`,
  'dropped-rule': (value) => `定向设置${quoted(value)}不会导入，因此所有访客都会跳转到同一目标网址。`,
  'changed-status': ([before, now]) =>
    `原服务使用状态码 ${before} 跳转，而此服务器默认使用 ${now}。如需保持不变，请使用 -redirect ${before} 启动服务器。`,
  'needs-countries': () => '仅当服务器设置了 -geoip、-geoip-url 或 -country-header 时，按国家/地区的规则才会匹配。',
  'needs-cities': () => '仅当服务器的 -geoip 或 -geoip-url 是城市数据库时，按城市或省/州的规则才会匹配。',
  'several-places': () => '城市或省/州只会作为一个完整名称进行匹配。如需多个地点，请为每个地点分别添加规则。',
  'default-status': () => '未指定状态码的规则会使用此服务器默认的跳转状态码。',
  'assumed-utc': (time) => `不含时区的时间（如${quoted(time)}）按 UTC 处理。`,
  'ignored-directives': (names) => `以下指令不产生跳转，因此被忽略：${quoted(names)}`,
  'ignored-columns': (names) => `以下列被忽略：${quoted(names)}`,
  'doubtful-column': (name) => `${quoted(name)}列中的值不符合预期。请检查短码和目标网址分别在哪一列。`,
  'no-links': () => '已识别格式，但文件中没有完整的链接。',
  'ignored-hosts': (hosts) => `不会为${quoted(hosts)}导入任何链接。除非由默认域名提供跳转，否则其网址将失效。`,
  'overridden-rule': (source) => `${quoted(source)}的规则从未生效，因为有一条 RewriteRule 先于它执行。`,
  'ignored-keys': (keys) => `${quoted(keys)}等键被忽略，因为对应的链接已有短码。`,
  'unknown-owners': (owners) => `${quoted(owners)}等所有者被忽略，因为没有用户使用该邮箱。`,
  'disabled-rule': () => '该规则已停用，因此对应的链接也会停用。',
  'path-before-query': () => '路径会添加到目标网址的查询参数或片段之前，而 golink 会将其添加到末尾。',
  'trailing-slash': () => '转发路径的链接会忽略紧跟在短码后的末尾斜杠。',
  'slashes-kept': () => '路径中的斜杠保持不变，而 golink 会将其编码为 %2F。',
  'ignored-value': (value) => `值${quoted(value)}无法使用，因此被忽略。`,
  'utm-conflict': ([name, value]) => `目标网址的 ${name} 与“${value}”不同，因此未添加 UTM 列。请更正单元格或目标网址。`,
  'ignored-tag': (tag) => `标签${quoted(tag)}被忽略，因为它无效或链接的标签过多。`,
  'ignored-row': (cell) => `${quoted(cell)}所在的行被视为标题而跳过。`,
  'ignored-sheets': (name) => `只读取工作表${quoted(name)}。`,
  'text-truncated': ([limit]) => `标题或备注会截短为 ${limit} 个字符。`,
  'ignored-setting': ([field, links]) =>
    `字段${quoted([field ?? ''])}不会导入，因此 ${links} 个链接的跳转可能有所不同。`,
  'ignored-flags': (names) =>
    `字段${quoted(names)}在部分链接中已启用，但不会导入。请检查它们是否会限制访问或改变跳转。`,
  'partial-list': () => '此文件只是列表的一部分。请将所有分页合并到一个文件中。',
  'file-truncated': () => '文件不完整，可能缺少部分链接。',
  'target-column': (name) => `目标网址从${quoted(name)}列读取。`,
  'bare-code': (code) => `${quoted(code)}不是网址，因此将作为短码读取。`,
  'other-spelling': ([row, link]) => `“${row}”所在的行会更改写法不同的链接“${link}”。`,
  'possible-reading': ([, , source, target]) => `${source} → ${target}`,
  'possible-redirects-file': () => '如果这是 _redirects 文件，请在选项中选择该文件格式，以便其链接转发查询参数。',
  'generated-codes': () => '文件中没有短码列。每个链接都会获得新短码。',
  'unknown-charset': () => '文本不符合此字符编码。请选择文件的编码。',
  'charset-sample': (text) => `请检查${quoted(text)}是否有乱码。`,

  'unsupported-file': () => '不支持此文件格式，或无法识别其字段。请将链接另存为 CSV 或 Excel 工作簿（.xlsx）。',
  'own-sheet': () => '此文件导出自本服务器，因此没有可同步的原服务。请选择“更新”以应用您的修改。',
  'incomplete-sheet': () =>
    '缺少“shortUrl”或“exportedAs”列，Goto 无法判断哪些单元格被修改过。请重新导出链接并再次修改，或选择“跳过”以仅添加缺少的链接。',
  'unknown-columns': () => '无法识别各列。请指定短码列和目标网址列。',
  'ambiguous-columns': () => '这些列有两种读取方式。请选择其中一种。',
  'ambiguous-date': () => '日期有歧义。请选择日在前还是月在前。',
};

/** The texts for rows of an import that have no code. */
const OUTCOMES = {
  new: '这是新链接。',
  same: '该链接已存在，且目标网址相同。',
  replaced: '现有链接会被更新，其历史记录仍会保留。',
  renamed: '该链接会获得新短码。',
  taken: '该短码已被使用。',
  refused: '此行无法读取、包含无效的值，或无法导入此服务器。',
};

/** The texts for failed jobs that have no code. */
const FAILURES = {
  import: '无法完整读取或保存文件。',
  export: '无法完整写入文件。',
  backup: '无法写入备份。请检查目录和磁盘剩余空间。',
  replace: '未能更改所有链接。',
  report: '无法生成报告。',
  undo: '未能撤销所有更改。',
};

/** Translates a position, such as "line 7". */
const position = (/** @type {string} */ text) =>
  text
    .replace(/^line (\d+)/, '第 $1 行')
    .replace(/^byte (\d+)/, '第 $1 字节')
    .replace(/^link\b/, '链接')
    .replace(/^domain\b/, '域名');

export const reports = {
  position,

  message(/** @type {Api.JobRow} */ { row, outcome, code = '', values = [] }) {
    const text = CODES[code]?.(values);
    if (code && !text) {
      return undefined; // The English text is shown.
    }
    if (row && outcome) {
      return text ?? OUTCOMES[outcome];
    }
    const remark = text ?? '请参阅“技术详情”。';
    return row ? `${position(row)}：${remark}` : remark;
  },

  failure: (/** @type {Api.Job} */ { kind, state, code = '' }) =>
    state === 'failed' ? (CODES[code]?.([]) ?? FAILURES[kind]) : '任务未完成。您可以重新开始。',
};
