// The Japanese texts of import reports and failed jobs. They are selected by code.

import { number } from '../../numbers.js';

const quoted = (/** @type {string[]} */ values) => values.map((value) => `「${value}」`).join('');

/** @type {Record<string, string>} */
const RESTRICTIONS = {
  private: '非公開',
  password: 'パスワード',
  disabled: '無効',
  trash: 'ゴミ箱内',
  validSince: '開始日時',
  validUntil: '有効期限',
  maxVisits: 'アクセス上限',
};

const restrictions = (/** @type {string[]} */ names) => names.map((name) => RESTRICTIONS[name] ?? name).join('、');

/** The texts by the code of a row, a warning or a job. @type {Record<string, (values: string[]) => string>} */
export const CODES = {
  'missing-code': () => '短縮コードがありません。',
  'repeated-url': (url) =>
    `${quoted(url)}用に生成される短縮コードは、別の行ですでに使用されています。この行に個別の短縮コードを指定してください。`,
  'missing-url': () => 'リンク先URLがありません。',
  'invalid-code': () => '短縮コードが予約済みか、長すぎるか、スペースなどの使用できない文字を含んでいます。',
  'invalid-url': (url) => `リンク先${quoted(url)}は無効なURLか、このサーバーでは許可されていません。`,
  'invalid-tag': (tag) => `タグ${quoted(tag)}は無効です。`,
  'invalid-value': (value) => `値${quoted(value)}は無効です。`,
  'text-too-long': ([limit]) => `タイトルまたはメモが${limit}文字を超えています。`,
  'date-order': () => '有効期限は開始日時より後にしてください。',
  'extra-cells': () => '見出し行よりセルが多くなっています。テキストの引用符が抜けている可能性があります。',
  'password-missing': () =>
    'リンクのパスワードは、このファイルからはインポートできません。リンクを作成し直してください。',
  'rules-missing': () =>
    'リンクのリダイレクトルールがこのファイルにありません。代わりに「リンク（Goto）」をエクスポートしてください。',
  inactive: () => 'リンクが有効でないため、スキップされます。',
  'unknown-link': ([count]) =>
    `リンクまたはドメインがこのサーバーにないため、${number(Number(count))}件のクリックがスキップされます。`,
  'relative-url': (url) => `リンク先${quoted(url)}はパスのみです。基準となるサイトを入力してください。`,
  'unsupported-pattern': (source) =>
    `パターン${quoted(source)}はインポートできません。ワイルドカードとプレースホルダーは、パスの末尾にセグメント単位でのみ使用できます。`,
  'unsupported-template': (url) => `リンク先${quoted(url)}のプレースホルダーはインポートできません。`,
  'unsupported-rule': (what) => `ルールで使用されている${quoted(what)}はインポートできません。`,
  'source-query': (source) =>
    `${quoted(source)}にはクエリ文字列かフラグメントがありますが、短縮コードにできるのはパスだけです。`,
  'root-rule': (source) =>
    `${quoted(source)}はトップページまたはサイト全体を指します。このリダイレクトはドメインの設定で指定してください。`,
  'conditional-rule': (condition) => `ルールの条件${quoted(condition)}はインポートできません。`,
  'not-a-redirect': (what) => `このルールはリダイレクトではなく、リライトまたはエラーページ（${what.join()}）です。`,

  'code-taken': ([url]) => `このサーバーでは、短縮コードに別のリンク先が設定されています${url ? `：${url}` : '。'}`,
  'duplicate-code': ([row]) =>
    row
      ? `ファイルの前の行（${position(row)}）に、リンク先が異なる同じ短縮コードがあります。どちらかの行のコードを変更してください。`
      : 'ファイルの前の行に、リンク先が異なる同じ短縮コードがあります。',
  'mismatched-row': ([column]) =>
    `「${column}」のセルがこの行の「shortUrl」と一致しません。リンクを追加するには、「shortUrl」と「exportedAs」を空にしてください。コードの変更や移動は、Gotoでリンクを編集してください。`,
  'missing-link': () =>
    'エクスポートされたリンクは完全に削除されたか、別のサーバーにあります。短縮コードが未使用であれば、「スキップ」を選択すると作成できます。',
  'existing-link': (fields) =>
    `この短縮コードは別の値ですでに存在します（${fields.join('、')}）。別の短縮コードを使うか、そのリンクをエクスポートして編集してください。`,
  'deleted-link': () =>
    'このリンクまたはエイリアスはこのサーバーで削除されています。リンクは既存のリンクを更新せずに再度インポートし、エイリアスはリンクに再度追加してください。',
  renamed: (code) => `短縮コードが使用中のため、${quoted(code)}に変更されます。`,

  'second-code': (urls) => `追加の短縮リンクはインポートされません：${urls.join('、')}`,
  'more-public': ([code, ...lost]) =>
    `「${code}」の公開範囲が広がります。次の制限が解除または変更されます：${restrictions(lost)}`,
  'stays-public': ([code, ...missing]) =>
    `「${code}」の公開範囲はファイルの設定より広いままです。次の制限は適用されません：${restrictions(missing)}`,
  'stays-private': (code) =>
    `この行は現在のバージョンのものではないため、${quoted(code)}は非公開のままです。公開するにはリンクを編集してください。`,
  'ends-earlier': ([code, ...limits]) =>
    `「${code}」はファイルの設定より早く終了します（${restrictions(limits)}）。リンクを編集するか、「更新」を選択してください。`,
  'other-creation-time': ([code]) => `「${code}」は異なる作成日時でインポートされているため、値は変更されません。`,
  'not-in-source': ([count, ...codes]) =>
    `このインポート元にないインポート済みリンクは保持されます（合計 ${count} 件）：${quoted(codes)}`,
  'update-conflict': ([code, ...fields]) =>
    `「${code}」はこのサーバーでの変更と競合しています。次の項目は現在の値のままです：${fields.join('、')}`,
  'outdated-row': ([code]) =>
    `この行は最後の変更より古いため、「${code}」のパスワードは維持されます。パスワードを削除するには、リンクを編集してください。`,
  'in-trash': ([code]) => `「${code}」はゴミ箱に残ります。リダイレクトさせるには、リンクを復元してください。`,
  'alias-kept': ([code, ...aliases]) =>
    `インポートで短縮リンクが削除されることはないため、「${code}」の次のエイリアスは残ります：${quoted(aliases)}`,
  'domain-stays-public': (name) =>
    `ドメイン${quoted(name)}はファイルでは非公開ですが、このサーバーでは公開のままです。インポートで保存されるリンクだけが非公開になります。`,
  'domain-added': ([host]) =>
    `${host} をこのサーバーに向けると、既存の短縮リンクがGotoに届きます。インポート後にDNSレコードを変更してください。`,
  'unknown-host': ([host]) =>
    `${host} のリンクはデフォルトのドメインに追加されます。${host} をこのサーバーに向けると、既存の短縮リンクがGotoに届きます。`,
  'provider-host': ([host, provider]) =>
    `${host} はこのサーバーに向けられないため、その短縮リンクは引き続き${provider}で処理されます。インポートしたコピーは、このサーバーで同じ短縮コードを使用します。`,
  'other-domain': ([host]) =>
    `${host} のリンクは別のドメインに追加されるため、既存の短縮リンクからはアクセスできません。`,
  'hides-default-links': ([host]) =>
    `${host} がすでにこのサーバーを指している場合、新しいドメインでも使用するよう設定しない限り、デフォルトのドメインのリンクはそのホストで使えなくなります。`,
  'hides-parent-links': ([host]) =>
    `${host} が独立したドメインになるため、「www.」なしのドメインのリンクはそのホストで使えなくなります。`,
  'hides-default-link': ([code, host]) =>
    `${host} の「${code}」は、デフォルトのドメインにある同じ短縮コードのリンクより優先されます。両者のリンク先は異なります。`,
  'hides-similar-code': ([code]) =>
    `「${code}」は、短縮コードの表記だけが違うリンクより優先されます。両者のリンク先は異なります。`,
  'hides-forwarded-path': ([code]) => `「${code}」は、別のリンクが異なるリンク先に転送しているパスより優先されます。`,
  'lacks-default-links': ([host]) =>
    `移行元では、デフォルトのドメインのリンクを ${host} でも使用できます。引き続き使用するには、${host} の設定で「デフォルトのドメインのリンクも使用」をオンにしてください。`,
  'read-only-cell': ([code, column]) =>
    `「${column}」列は表計算ソフトでは変更できないため、「${code}」の値は変わりません。`,
  'admin-added': ([name]) => `インポートにより管理者「${name}」が追加されます。`,
  'key-added': ([name, scopes, user]) =>
    `インポートにより${user ? `「${user}」の` : ''}APIキー「${name}」（${scopes}）が追加されます。`,
  'shared-again': ([code]) => `「${code}」の共有された統計が再び公開されます。設定から取り消せます。`,
  'outcome-unknown': (code) =>
    `リンク${quoted(code)}は保存された可能性があります。念のため、もう一度インポートしてください。`,
  'separate-link': (code) => `追加の短縮コード${quoted(code)}はエイリアスにできないため、別のリンクとして扱われます。`,
  'combined-rules': (code) => `${quoted(code)}の複数のルールは1つのリンクに統合されます。`,
  'combined-settings': (code) =>
    `${quoted(code)}の複数のルールは1つのリンクに統合されます。ステータスとクエリの転送は、そのうち1つからのみ引き継がれます。`,
  'derived-url': ([code, url]) => `後ろにパスがない場合、「${code}」は ${url} にリダイレクトされます。`,
  'hidden-rule': ([code, prefix]) =>
    `これまでは「${prefix}」のルールが先に「${code}」に一致していました。Gotoでは長い短縮コードが優先されます。`,
  'narrowed-rule': (source) => `${quoted(source)}のリンクは、元のルールより一致するURLが少なくなります。`,
  'literal-pattern': (text) =>
    `${quoted(text)}はワイルドカードやプレースホルダーではなく、テキストとしてインポートされます。`,
  'dropped-rule': (value) =>
    `ターゲティング${quoted(value)}はインポートされないため、すべての訪問者が同じリンク先に移動します。`,
  'changed-status': ([before, now]) =>
    `移行元はステータス${before}でリダイレクトしていましたが、このサーバーのデフォルトは${now}です。維持するには、-redirect ${before} でサーバーを起動してください。`,
  'needs-countries': () =>
    '国のルールは、サーバーに -geoip、-geoip-url、-country-header のいずれかがある場合にのみ一致します。',
  'needs-cities': () =>
    '都市または地域のルールは、サーバーの -geoip または -geoip-url が都市データベースの場合にのみ一致します。',
  'several-places': () =>
    '都市または地域は、全体が 1 つの名前として照合されます。複数の場所を指定するには、場所ごとにルールを追加してください。',
  'default-status': () => 'ステータスのないルールには、このサーバーのデフォルトのステータスが使用されます。',
  'assumed-utc': (time) => `${quoted(time)}のようにタイムゾーンのない日時は、UTCとして読み込まれます。`,
  'ignored-directives': (names) => `次のディレクティブはリダイレクトではないため無視されます：${quoted(names)}`,
  'ignored-columns': (names) => `次の列は無視されます：${quoted(names)}`,
  'doubtful-column': (name) =>
    `列${quoted(name)}の値が想定と異なります。短縮コードとリンク先URLの列を確認してください。`,
  'no-links': () => '形式は認識できましたが、必要な情報がそろったリンクがありません。',
  'ignored-hosts': (hosts) =>
    `${quoted(hosts)}のリンクはインポートされません。デフォルトのドメインで処理しない限り、そのURLは使えなくなります。`,
  'overridden-rule': (source) =>
    `RewriteRuleが先に実行されるため、${quoted(source)}のルールは適用されていませんでした。`,
  'ignored-keys': (keys) => `リンクに独自の短縮コードがあるため、${quoted(keys)}などのキーは無視されます。`,
  'unknown-owners': (owners) =>
    `そのメールアドレスのユーザーがいないため、${quoted(owners)}などの所有者は無視されます。`,
  'disabled-rule': () => 'ルールが無効のため、リンクも無効になります。',
  'path-before-query': () =>
    'パスはリンク先のクエリ文字列やフラグメントの前に追加されます。golinkでは末尾に追加されます。',
  'trailing-slash': () => 'パスを転送するリンクでは、コード直後の末尾のスラッシュは無視されます。',
  'slashes-kept': () => 'パス内のスラッシュはそのまま残ります。golinkでは %2F にエンコードされます。',
  'ignored-value': (value) => `値${quoted(value)}は使用できないため無視されます。`,
  'utm-conflict': ([name, value]) =>
    `リンク先の${name}が「${value}」と異なるため、UTM列は追加されません。セルまたはリンク先を修正してください。`,
  'ignored-tag': (tag) => `タグ${quoted(tag)}は、無効であるかリンクのタグが多すぎるため無視されます。`,
  'ignored-row': (cell) => `行${quoted(cell)}は見出しとしてスキップされます。`,
  'ignored-sheets': (name) => `シート${quoted(name)}だけが読み込まれます。`,
  'text-truncated': ([limit]) => `タイトルまたはメモは${limit}文字に切り詰められます。`,
  'ignored-setting': ([field, links]) =>
    `フィールド${quoted([field ?? ''])}はインポートされないため、${links} 件のリンクでリダイレクトが変わる可能性があります。`,
  'ignored-flags': (names) =>
    `フィールド${quoted(names)}は一部のリンクで有効ですが、インポートされません。アクセス制限やリダイレクトに関わる設定でないか確認してください。`,
  'partial-list': () => 'このファイルはリストの一部のみです。すべてのページを 1 つのファイルにまとめてください。',
  'file-truncated': () => 'ファイルが途中で終わっています。一部のリンクが欠けている可能性があります。',
  'target-column': (name) => `リンク先URLは列${quoted(name)}から読み込まれます。`,
  'bare-code': (code) => `${quoted(code)}はURLではないため、短縮コードとして読み込まれます。`,
  'other-spelling': ([row, link]) => `「${row}」の行は、表記が異なるリンク「${link}」を変更します。`,
  'possible-reading': ([, , source, target]) => `${source} → ${target}`,
  'possible-redirects-file': () =>
    '_redirectsファイルの場合は、オプションでそのファイル形式を選択してください。リンクがクエリパラメータを転送します。',
  'generated-codes': () => '短縮コードの列がないため、リンクごとにコードが自動生成されます。',
  'unknown-charset': () => 'この文字コードでは読み込めない文字があります。ファイルの文字コードを選択してください。',
  'charset-sample': (text) => `${quoted(text)}が文字化けしていないか確認してください。`,

  'unsupported-file': () =>
    '対応していないファイル形式か、項目を認識できませんでした。リンクをCSVまたはExcelブック（.xlsx）で保存してください。',
  'own-sheet': () =>
    'このファイルはこのサーバーからエクスポートされたため、同期する移行元のサービスはありません。編集を反映するには「更新」を選択してください。',
  'incomplete-sheet': () =>
    '「shortUrl」または「exportedAs」の列がないため、編集されたセルを判別できません。リンクをもう一度エクスポートして編集し直すか、「スキップ」を選択して存在しないリンクだけを追加してください。',
  'unknown-columns': () => '列を認識できませんでした。短縮コードとリンク先URLの列を指定してください。',
  'ambiguous-columns': () => '列の読み込み方法が2通りあります。どちらかを選択してください。',
  'ambiguous-date': () => '月と日を判別できない日付があります。日付の形式を選択してください。',
};

/** The texts for rows of an import that have no code. */
const OUTCOMES = {
  new: '新しいリンクです。',
  same: 'リンク先が同じリンクがすでにあります。',
  replaced: '既存のリンクは更新されます。履歴は残ります。',
  renamed: 'リンクに新しい短縮コードが付きます。',
  taken: 'この短縮コードはすでに使用されています。',
  refused: 'この行は読み取れないか、無効な値を含むか、このサーバーにはインポートできません。',
};

/** The texts for failed jobs that have no code. */
const FAILURES = {
  import: 'ファイルの読み込みまたは保存を完了できませんでした。',
  export: 'ファイルを最後まで書き出せませんでした。',
  backup: 'バックアップを書き込めませんでした。ディレクトリと空き容量を確認してください。',
  replace: '一部のリンクを変更できませんでした。',
  report: 'レポートを作成できませんでした。',
  undo: '一部の変更を元に戻せませんでした。',
};

const SEE_DETAILS = '「技術的な詳細」を確認してください。';

/** @type {Record<string, string>} */
const UNITS = { line: '行', byte: 'バイト', link: 'リンク', domain: 'ドメイン' };

/** Translates a position, which consists of a unit and a number. */
const position = (/** @type {string} */ text) => text.replace(/^\w+/, (unit) => UNITS[unit] ?? unit);

export const reports = {
  position,

  message(/** @type {Api.JobRow} */ { row, outcome, code = '', values = [] }) {
    const text = CODES[code]?.(values);
    if (code && !text) {
      return undefined; // The English text is shown.
    }
    if (!row) {
      return text ?? SEE_DETAILS;
    }
    return outcome ? (text ?? OUTCOMES[outcome]) : `${position(row)}：${text ?? SEE_DETAILS}`;
  },

  failure: (/** @type {Api.Job} */ { kind, state, code = '' }) =>
    state === 'failed' ? (CODES[code]?.([]) ?? FAILURES[kind]) : 'ジョブは完了しませんでした。もう一度実行できます。',
};
