// The English texts of import reports. The server's own messages are written for the command line and the API.

import { many } from '../../numbers.js';

const quoted = (/** @type {string[]} */ values) => values.map((value) => `“${value}”`).join(', ');

/** @type {Record<string, string>} */
const RESTRICTIONS = {
  private: 'private',
  password: 'password',
  disabled: 'disabled',
  trash: 'in the trash',
  validSince: 'start date',
  validUntil: 'expiry date',
  maxVisits: 'visit limit',
};

const restrictions = (/** @type {string[]} */ names) => names.map((name) => RESTRICTIONS[name] ?? name).join(', ');

/** The texts by the code of a row or a warning. @type {Record<string, (values: string[]) => string>} */
const CODES = {
  'missing-code': () => 'The short code is missing.',
  'repeated-url': (url) =>
    `A different row already has the short code that is generated for ${quoted(url)}. Give this row a short code of its own.`,
  'missing-url': () => 'The destination URL is missing.',
  'invalid-code': () =>
    'The short code is reserved, is too long or contains characters that are not allowed, such as spaces.',
  'invalid-url': (url) => `The destination ${quoted(url)} is not a valid URL, or is not allowed on this server.`,
  'invalid-tag': (tag) => `The tag ${quoted(tag)} is not valid.`,
  'invalid-value': (value) => `The value ${quoted(value)} is not valid.`,
  'text-too-long': ([limit]) => `The title or note is longer than ${limit} characters.`,
  'date-order': () => 'The expiry date must be after the start date.',
  'extra-cells': () => 'The row has more cells than the header. A text is probably missing its quotation marks.',
  'password-missing': () => 'The link has a password that cannot be imported from this file. Create the link again.',
  'rules-missing': () => 'The link has redirect rules that are not in this file. Export “Links (Goto)” instead.',
  inactive: () => 'The link is skipped because it is not active.',
  'unknown-link': ([count]) =>
    `${many(Number(count), ['click is', 'clicks are'])} skipped because the link or its domain does not exist here.`,
  'relative-url': (url) => `The destination ${quoted(url)} is only a path. Enter the website that it belongs to.`,
  'unsupported-pattern': (source) =>
    `The pattern ${quoted(source)} cannot be imported. Wildcards and placeholders must be whole segments at the end of the path.`,
  'unsupported-template': (url) => `The placeholders in the destination ${quoted(url)} cannot be imported.`,
  'unsupported-rule': (what) => `The rule uses ${quoted(what)}, which cannot be imported.`,
  'source-query': (source) => `${quoted(source)} has a query string or fragment, but a short code is only a path.`,
  'root-rule': (source) =>
    `${quoted(source)} is the home page or the whole site. Set this redirect in the domain’s settings instead.`,
  'conditional-rule': (condition) =>
    `The rule depends on the condition ${quoted(condition)}, which cannot be imported.`,
  'not-a-redirect': (what) => `The rule is a rewrite or an error page (${what.join()}), not a redirect.`,

  'code-taken': ([url]) => `The short code has a different destination on this server${url ? `: ${url}` : '.'}`,
  'duplicate-code': ([row]) =>
    row
      ? `The short code also appears earlier in the file (${row}) with a different destination. Change it in one of the two rows.`
      : 'The short code appears earlier in the file with a different destination.',
  'mismatched-row': ([column]) =>
    `The cell in “${column}” does not match the row’s “shortUrl”. To add a link, clear “shortUrl” and “exportedAs”. To rename or move a link, edit it in Goto.`,
  'missing-link': () =>
    'The exported link was permanently deleted or is on another server. If its short code is free, select “Skip” to create it.',
  'existing-link': (fields) =>
    `This short code already exists with other values (${fields.join(', ')}). Use another short code, or export that link to edit it.`,
  'deleted-link': () =>
    'This link or alias was deleted here. To get a link back, import it without updating the existing links. To get an alias back, add it to its link.',
  renamed: (code) => `The short code is already in use. The link gets the short code ${quoted(code)}.`,

  'more-public': ([code, ...lost]) =>
    `“${code}” becomes more public. These restrictions are removed or changed: ${restrictions(lost)}`,
  'stays-public': ([code, ...missing]) =>
    `“${code}” stays more public than in the file. These restrictions are not applied: ${restrictions(missing)}`,
  'stays-private': (code) =>
    `${quoted(code)} stays private because the row is not from its current version. Edit the link to make it public.`,
  'ends-earlier': ([code, ...limits]) =>
    `“${code}” ends earlier than in the file (${restrictions(limits)}). Edit the link, or select “Update”.`,
  'other-creation-time': ([code]) =>
    `“${code}” keeps its values because it was imported with a different creation time.`,
  'not-in-source': ([count, ...codes]) =>
    `Imported links that were not found in this source are kept (${count} in total): ${quoted(codes)}`,
  'update-conflict': ([code, ...fields]) =>
    `“${code}” conflicts with a change made here. These fields keep their values: ${fields.join(', ')}`,
  'outdated-row': ([code]) =>
    `“${code}” keeps its password because the row is from before its last change. Edit the link to remove the password.`,
  'in-trash': ([code]) => `“${code}” stays in the trash. Restore the link, so that it redirects.`,
  'alias-kept': ([code, ...aliases]) =>
    `“${code}” keeps these aliases, because an import never deletes a short link: ${quoted(aliases)}`,
  'domain-stays-public': (name) =>
    `The domain ${quoted(name)} is private in the file, but stays public here. Only the links that the import saves become private.`,
  'domain-added': ([host]) =>
    `Your existing short links on ${host} reach Goto once ${host} points to this server. Change its DNS record after the import.`,
  'unknown-host': ([host]) =>
    `The links from ${host} go into the default domain. Their existing short links reach Goto once ${host} points to this server.`,
  'provider-host': ([host, provider]) =>
    `Short links on ${host} keep going to ${provider}, because you cannot point that domain to this server. The imported copies have the same short codes on this server.`,
  'other-domain': ([host]) =>
    `The links from ${host} go into a different domain, so their existing short links will not find them.`,
  'hides-default-links': ([host]) =>
    `If ${host} already points to this server, the default domain’s links stop working there, unless the new domain serves them too.`,
  'hides-parent-links': ([host]) =>
    `Because ${host} becomes a domain of its own, the links of the domain without “www.” stop working there.`,
  'hides-default-link': ([code, host]) =>
    `“${code}” on ${host} hides the default domain’s link with that short code, which has a different destination.`,
  'hides-similar-code': ([code]) =>
    `“${code}” hides a link with another spelling of that short code, which has a different destination.`,
  'hides-forwarded-path': ([code]) => `“${code}” hides a path that another link forwards to a different destination.`,
  'lacks-default-links': ([host]) =>
    `In the source, the default domain’s links also work on ${host}. To keep them working, turn on “Serve the default domain’s links” in the settings of ${host}.`,
  'read-only-cell': ([code, column]) =>
    `“${code}” keeps its “${column}”, because a spreadsheet cannot change that column.`,
  'admin-added': ([name]) => `The import adds the admin “${name}”.`,
  'key-added': ([name, scopes, user]) =>
    `The import adds the API key “${name}”${user ? ` of “${user}”` : ''} (${scopes}).`,
  'shared-again': ([code]) =>
    `The shared statistics of “${code}” become public again. You can revoke them in the settings.`,
  'outcome-unknown': (code) => `The link ${quoted(code)} may have been saved. Import it again to make sure.`,
  'separate-link': (code) =>
    `The additional short code ${quoted(code)} cannot be an alias and is treated as a separate link.`,
  'combined-rules': (code) => `Several rules for ${quoted(code)} become one link.`,
  'combined-settings': (code) =>
    `Several rules for ${quoted(code)} become one link, which has the status and query forwarding of only one of them.`,
  'derived-url': ([code, url]) => `Without a path after it, “${code}” redirects to ${url}`,
  'hidden-rule': ([code, prefix]) =>
    `The earlier rule for “${prefix}” used to match “${code}” first. In Goto, the longer short code wins.`,
  'narrowed-rule': (source) => `The link for ${quoted(source)} matches fewer URLs than the rule did.`,
  'literal-pattern': (text) => `${quoted(text)} is imported as text, not as a wildcard or placeholder.`,
  'dropped-rule': (value) =>
    `The targeting ${quoted(value)} is not imported, so all visitors get the same destination.`,
  'changed-status': ([before, now]) =>
    `The source redirected with status ${before}, but this server’s default is ${now}. To keep the status, start the server with -redirect ${before}.`,
  'needs-countries': () => 'Rules by country match only if the server has -geoip, -geoip-url or -country-header.',
  'needs-cities': () => 'Rules by city or region match only if the server has a city database in -geoip or -geoip-url.',
  'several-places': () =>
    'A city or region matches only as one whole name. For several places, add a separate rule for each.',
  'default-status': () => 'Rules without a status use this server’s default redirect status.',
  'assumed-utc': (time) => `Times without a time zone, such as ${quoted(time)}, are read as UTC.`,
  'ignored-directives': (names) => `These directives are ignored because they do not redirect: ${quoted(names)}`,
  'ignored-columns': (names) => `These columns are ignored: ${quoted(names)}`,
  'doubtful-column': (name) =>
    `The values in the column ${quoted(name)} do not fit. Check which columns hold the short code and the destination URL.`,
  'no-links': () => 'The format was recognized, but the file has no complete links.',
  'ignored-hosts': (hosts) =>
    `No links are imported for ${quoted(hosts)}. Their URLs will stop working unless the default domain serves them.`,
  'overridden-rule': (source) => `The rule for ${quoted(source)} never applied, because a RewriteRule ran first.`,
  'ignored-keys': (keys) =>
    `Keys such as ${quoted(keys)} are ignored because their links have short codes of their own.`,
  'unknown-owners': (owners) => `Owners such as ${quoted(owners)} are ignored because no user has that email address.`,
  'disabled-rule': () => 'The rule is disabled, so its link is disabled too.',
  'path-before-query': () =>
    'A path is added before the destination’s query string or fragment. golink adds it at the end.',
  'trailing-slash': () => 'Links that forward paths ignore a trailing slash directly after the code.',
  'slashes-kept': () => 'Slashes in a path stay slashes. golink encodes them as %2F.',
  'ignored-value': (value) => `The value ${quoted(value)} cannot be used and is ignored.`,
  'utm-conflict': ([name, value]) =>
    `The UTM columns are not added, because the destination has another ${name} than “${value}”. Correct the cell or the destination.`,
  'ignored-tag': (tag) => `The tag ${quoted(tag)} is ignored because it is not valid or the link has too many tags.`,
  'ignored-row': (cell) => `The row ${quoted(cell)} is skipped as a heading.`,
  'ignored-sheets': (name) => `Only the sheet ${quoted(name)} is read.`,
  'text-truncated': ([limit]) => `The title or note is shortened to ${limit} characters.`,
  'ignored-setting': ([field, links]) =>
    `The field ${quoted([field ?? ''])} is not imported, so some links may redirect differently. Affected links: ${links}.`,
  'ignored-flags': (names) =>
    `These fields are turned on for some links, but are not imported: ${quoted(names)}. Check whether they restrict access or change a redirect.`,
  'partial-list': () => 'The file is only part of a longer list. Put all pages into one file.',
  'file-truncated': () => 'The file ends too early. Some links may be missing.',
  'target-column': (name) => `Destination URLs are read from the column ${quoted(name)}.`,
  'bare-code': (code) => `${quoted(code)} is not a URL, so it is read as a short code.`,
  'other-spelling': ([row, link]) =>
    `The row with ${quoted([row ?? ''])} changes the link ${quoted([link ?? ''])}, which is spelled differently.`,
  'possible-reading': ([, , source, target]) => `${source} → ${target}`,
  'possible-redirects-file': () =>
    'If this is a _redirects file, select that file format in the options, so that its links forward the query.',
  'generated-codes': () => 'The file has no column with short codes. Each link gets a new short code.',
  'incomplete-sheet': () =>
    'The column “shortUrl” or “exportedAs” is missing, so Goto cannot tell which cells you have edited. Export the links again and repeat your edits, or select “Skip” to add only the missing links.',
  'own-sheet': () =>
    'This file was exported from this server, so there is no old service to sync with. Select “Update” to apply your edits.',
  'unknown-charset': () => 'The text is not valid in this character encoding. Select the file’s encoding.',
  'charset-sample': (text) => `Check the letters in ${quoted(text)}.`,
};

/** Returns a plain sentence for a row of a report, or the server's message if its code has none. */
export function rowMessage(/** @type {Api.JobRow} */ { row, outcome, code = '', values = [], words }) {
  const text = CODES[code]?.(values);
  return text && row && !outcome ? `${row}: ${text}` : (text ?? words);
}

/** Returns a plain sentence for the failure of a job, or '' if the server's message says more. */
export const failure = (/** @type {Api.Job} */ { code }) =>
  ((code === 'incomplete-sheet' || code === 'own-sheet') && CODES[code]?.([])) || '';
