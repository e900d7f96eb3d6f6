// The create dialog: its state, validation and submission. fields.js and sections.js render the fields.

import { tryCopy } from '../ui/copy.js';
import { openDialog } from '../ui/dialogs.js';
import { focusOn } from '../ui/focus.js';
import { number } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { html, nothing } from '../lib/lit-html.js';
import { ruleName } from '../fields/names.js';
import { isUnfinished } from '../fields/rules-draft.js';
import { focusTarget } from '../fields/rules.js';
import { picker } from '../owners/picker.js';
import { ownersOfNewLink } from '../owners/search.js';
import { placeholderError } from '../fields/path-forwarding.js';
import { redraw } from '../ui/redraw.js';
import { route } from '../route.js';
import { currentUser } from '../api/session.js';
import { chosenDomain } from '../fields/choices.js';
import { tagField } from '../fields/tag-field.js';
import { t } from '../texts.js';
import { toast } from '../ui/toasts.js';
import { hasSeveralUrls } from '../urls/parse.js';
import { utmTemplates } from '../fields/utm-builder.js';
import { basicFields } from './fields.js';
import { FIELD_NAMES, rememberedSections, sections } from './sections.js';
import { createLinks, MAX_BATCH } from './creation.js';
import { Draft } from './draft.js';
import { CodeCheck, syntaxError } from './new-code.js';
import { showResult } from '../link-list/result.js';
import { readableUrl } from '../urls/international.js';

/** @typedef {Api.Link} Link */
/**
 * @typedef {Pick<Draft, Exclude<import('../fields/link-fields.js').EditableName, 'newDomain'> |
 *   'domain' | 'utm'>} Values
 */

const texts = t.createDialog;

/** How often a random code that is taken gets replaced, before the user sees the error. */
const MAX_REPLACEMENTS = 3;

/**
 * @type {{draft: Draft, user: number | undefined, start: string, domain: string} | null} the input of a dialog that was
 *   closed without Cancel, and the domain for new links at that time
 */
let unsaved = null;

/**
 * @param {Partial<Link>} [initial]
 * @param {Link} [original] the link that is being duplicated
 * @returns {Promise<Link | null>}
 */
export async function showCreateDialog(initial, original) {
  const user = currentUser()?.number;
  // The input comes back if the dialog is opened empty, or in the same way as before.
  const start = JSON.stringify(initial ?? null);
  const restored =
    unsaved && unsaved.user === user && (!initial || unsaved.start === start) ? unsaved.draft : undefined;
  if (restored && initial?.domain === undefined && unsaved?.domain !== chosenDomain()) {
    restored.domain = chosenDomain();
  }
  const form = new CreateForm(restored ?? new Draft(initial, original), !!restored);
  utmTemplates.refresh();
  const isCancelled = await openDialog(original ? texts.duplicateTitle : t.links.create, (close) => form.render(close));
  await form.stop();
  if (form.draft.isEdited || restored) {
    unsaved =
      form.draft.isEdited && !isCancelled && !form.isComplete
        ? { draft: form.draft, user, start, domain: chosenDomain() }
        : null;
  }
  if (form.created.length > 0) {
    await announce(form.created);
  }
  return form.created[0] ?? null;
}

/** Shows the result card, or a toast if the dialog was opened from another view. */
async function announce(/** @type {Link[]} */ links) {
  if (route().name === 'links') {
    await showResult(links);
    focusOn('#copy-result');
  } else {
    const isCopied = await tryCopy(links.map((link) => readableUrl(link.shortUrl)).join('\n'));
    toast((isCopied ? t.links.createdAndCopied : t.links.created)(links.length));
  }
}

export class CreateForm {
  /** @type {Record<string, string>} errors by field name; the key '' holds an error that belongs to no field */
  errors = {};

  /** @type {import('./creation.js').Failure[]} the URLs of a batch that were rejected */
  rejected = [];

  /** @type {Link[]} */
  created = [];

  /** Whether every destination has its link. */
  isComplete = false;

  #submission = Promise.resolve();
  #closing = new AbortController();
  codeCheck = new CodeCheck(
    () => this.#tryReplaceCode(),
    () => (this.draft.hasRandomCode ? null : (this.draft.destinations.urls[0] ?? 'https://example.com/')),
  );
  openSections = rememberedSections();
  tagInput = tagField('new-tags');
  ownerInput = picker('new-owner', ownersOfNewLink);

  /** @type {number | null} the number of URLs that have been sent, or null if no request is running */
  #sent = null;

  #isRestored;
  #replacements = 0;

  /**
   * @param {Draft} draft
   * @param {boolean} isRestored
   */
  constructor(draft, isRestored) {
    this.draft = draft;
    this.#isRestored = isRestored;
    this.codeCheck.update(draft.code, draft.domain);
  }

  /**
   * @template {keyof Values} K
   * @param {K} name
   * @param {Values[K]} value
   */
  set(name, value) {
    Object.assign(this.draft, { [name]: value, isEdited: true });
    delete this.errors[name];
    if (name === 'domain') {
      delete this.errors['shortCode'];
    } else if (name === 'longUrl') {
      this.rejected = [];
    }
    this.codeCheck.update(this.draft.code, this.draft.domain);
    redraw();
  }

  pickRandomCode() {
    this.draft.pickRandomCode();
    delete this.errors['shortCode'];
    this.codeCheck.update(this.draft.code, this.draft.domain);
    redraw();
  }

  /** Replaces a code that is taken, unless the user chose it. */
  #tryReplaceCode() {
    const canReplace = this.draft.hasRandomCode && this.#replacements++ < MAX_REPLACEMENTS;
    if (canReplace) {
      this.pickRandomCode();
    }
    return canReplace;
  }

  /** Ends a submission that is still running after the dialog has closed, and shows its error as a toast. */
  async stop() {
    const isRunning = this.#sent !== null;
    this.#closing.abort();
    await this.#submission;
    const [error] = Object.values(this.errors);
    if (isRunning && (error || this.rejected.length > 0)) {
      toast(error ?? t.links.notCreated(this.rejected.length), { isError: true });
    }
  }

  #clear() {
    this.draft = new Draft();
    this.errors = {};
    this.rejected = [];
    this.#isRestored = false;
    this.openSections = rememberedSections();
    this.codeCheck.update(this.draft.code, this.draft.domain);
    focusOn('#new-longUrl');
  }

  /** Returns the errors that are known without asking the server. */
  #validate() {
    const { destinations, code, validUntil, template, rules, ogImage } = this.draft;
    // An incomplete date or number has an empty value, which would create a link without that limit.
    const isIncomplete = (/** @type {string} */ name) =>
      /** @type {HTMLInputElement | null} */ (document.getElementById(`new-${name}`))?.validity.badInput;
    const count = destinations.urls.length;
    const errors = {
      longUrl:
        count === 0
          ? texts.noUrl
          : count > MAX_BATCH
            ? t.links.tooManyUrls(MAX_BATCH)
            : placeholderError(this.draft.longUrl),
      template: template?.trim() === '' && t.paths.noTemplate,
      shortCode: code && syntaxError(code)?.error,
      rules: rules.rows.some(isUnfinished)
        ? t.link.create.unfinishedRule
        : rules.completeRules.some((rule) => hasSeveralUrls(rule.longUrl)) && t.common.oneUrl,
      validSince: isIncomplete('validSince') && texts.incompleteDate,
      validUntil: isIncomplete('validUntil')
        ? texts.incompleteDate
        : validUntil && new Date(validUntil) <= new Date() && texts.pastDate,
      maxVisits: isIncomplete('maxVisits') && t.link.create.noNumber,
      cacheSeconds: isIncomplete('cacheSeconds') && t.link.create.noNumber,
      ogImage: hasSeveralUrls(ogImage) && t.common.oneUrl,
    };
    return Object.fromEntries(Object.entries(errors).flatMap(([name, error]) => (error ? [[name, error]] : [])));
  }

  async #submit(/** @type {() => void} */ close) {
    this.rejected = [];
    this.errors = this.#validate();
    if (Object.keys(this.errors).length === 0) {
      await this.#create();
    }
    if (this.isComplete) {
      close();
    } else {
      const invalid = this.rejected.length > 0 ? 'longUrl' : FIELD_NAMES.find((name) => name in this.errors);
      const unfinished = invalid === 'rules' && this.draft.rules.rows.find(isUnfinished);
      if (unfinished) {
        focusTarget(unfinished);
      } else {
        focusOn(`#new-${invalid ?? 'submit'}`);
      }
    }
  }

  async #create() {
    const { urls } = this.draft.destinations;
    const progress = (/** @type {number} */ done) => {
      this.#sent = done;
      redraw();
    };
    const { created, failed } = await createLinks(
      urls,
      this.draft.toRequests(),
      progress,
      this.#closing.signal,
    ).finally(() => (this.#sent = null));
    this.created.push(...created);
    this.isComplete = created.length === urls.length;
    if (urls.length > 1 && !this.isComplete) {
      // Only the URLs without a link stay, so that trying again does not create the other links twice.
      this.set('longUrl', [...failed.map(({ url }) => url), ...urls.slice(created.length + failed.length)].join('\n'));
      this.rejected = failed.filter(({ problem }) => 'longUrl' in problem.errors);
    }
    const last = failed.at(-1);
    this.errors = last && !this.rejected.includes(last) ? errorsOf(last.problem, this.draft) : {};
    if (last?.problem.type === 'code-taken' && this.#tryReplaceCode()) {
      await this.#create();
    }
  }

  render(/** @type {(isCancelled: boolean | null) => void} */ close) {
    const submit = (/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      if (this.#sent === null && !this.isComplete) {
        this.#submission = this.#submit(() => close(false));
      }
    };
    return html`<form class="create-form" novalidate @submit=${submit}>
      ${this.#notices()}
      <div class="create-fields">${basicFields(this)} ${sections(this)}</div>
      <div class="actions">
        <p class="error" role="alert">${this.errors[''] ?? nothing}</p>
        <button type="button" class="quiet" @click=${() => close(true)}>${t.common.cancel}</button>
        <button type="submit" id="new-submit" ?disabled=${this.#sent !== null}>${this.#submitLabel()}</button>
      </div>
    </form>`;
  }

  #submitLabel() {
    const count = this.draft.destinations.urls.length;
    if (count <= 1) {
      return t.links.create;
    }
    return this.#sent === null ? t.links.createAll(count) : t.links.progress(number(this.#sent), number(count));
  }

  #notices() {
    const { original } = this.draft;
    const notice = (/** @type {unknown} */ content) =>
      html`<p class="notice">${icon('info')}<span>${content}</span></p>`;
    return [
      this.#isRestored
        ? notice(
            html`${texts.restored} <button type="button" class="bare link-like" @click=${() => this.#clear()}>${texts.clear}</button>`,
          )
        : nothing,
      original?.hasPassword ? html`<p class="notice warning">${icon('lock')}${texts.passwordNotCopied}</p>` : nothing,
      this.created.length > 0 && !this.isComplete ? notice(t.links.created(this.created.length)) : nothing,
    ];
  }
}

/** Assigns the messages of an API error to the fields of the dialog. */
function errorsOf(/** @type {import('../api/client.js').Problem} */ problem, /** @type {Draft} */ { rules }) {
  if (problem.type === 'code-taken') {
    return { shortCode: t.links.codeTaken };
  }
  const entries = Object.entries(problem.errors).map(([place, reason]) => {
    const name = FIELD_NAMES.find((each) => place.startsWith(each));
    const [, rule] = /^rules\[(\d+)\]/.exec(place) ?? [];
    const text = rule ? t.common.labelled(ruleName(rules.completeRules, Number(rule)), reason) : reason;
    return name ? [name, text] : ['', problem.message];
  });
  return entries.length > 0 ? Object.fromEntries(entries) : { '': problem.message };
}
