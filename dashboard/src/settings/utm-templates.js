// The list of UTM templates, which all users of the server share.

import { html } from '../lib/lit-html.js';
import { callJson, get, path } from '../api/client.js';
import { iconTile } from '../ui/labels.js';
import { SEPARATOR } from '../ui/menu.js';
import { t } from '../texts.js';
import { toast } from '../ui/toasts.js';
import { utmTemplates } from '../fields/utm-builder.js';
import { limitOf } from '../api/permissions.js';
import { UTM_NAMES } from '../urls/utm.js';
import { addButton, emptyCard, facts, item, listCard, rowMenu } from './cards.js';
import { Form, InvalidField, textOf } from './form.js';
import { changedFields } from '../api/changes.js';
import { unlessLimited } from '../ui/limits.js';
import { showOutcome } from './outcome.js';

/** @typedef {import('../fields/utm-builder.js').UtmTemplate} Template */

const isSameName = (/** @type {string} */ a, /** @type {string | undefined} */ b) =>
  a.toLowerCase() === b?.toLowerCase();

const put = (/** @type {Template} */ template) =>
  callJson('PUT', path('utm-templates/{name}', template.name), {
    body: Object.fromEntries(UTM_NAMES.map((name) => [name, template[name]])),
  });

/**
 * Saves the form. The name identifies a template, so a renamed template is saved under its new name and then deleted
 * under the old one.
 */
async function save(/** @type {FormData} */ data, /** @type {Template | null} */ before) {
  const name = textOf(data, 'name');
  const values = Object.fromEntries(UTM_NAMES.map((each) => [each, textOf(data, each) || null]));
  const { templates } = await get('utm-templates');
  const isRenamed = !isSameName(name, before?.name);
  if (isRenamed && templates.some((each) => isSameName(name, each.name))) {
    throw new InvalidField('name', t.settings.utm.taken);
  }
  if (Object.values(values).every((value) => !value)) {
    throw new InvalidField('source', t.settings.utm.noValues);
  }
  // The API replaces the whole template, so the changes are applied to its current values.
  const current = templates.find((each) => isSameName(each.name, before?.name)) ?? before;
  await put(/** @type {Template} */ ({ ...current, ...changedFields(before ?? {}, values), name }));
  if (before && isRenamed) {
    await callJson('DELETE', path('utm-templates/{name}', before.name));
  }
  return name;
}

async function edit(/** @type {Template | null} */ template) {
  const texts = t.settings.utm;
  const name = await Form.open({
    title: template ? texts.editTitle : texts.new,
    action: t.common.save,
    fields: (form) => html`${form.input('name', t.utm.templateName, { value: template?.name, isRequired: true })}
      <div class="field-grid">
        ${UTM_NAMES.map((each) => form.input(each, t.utm[each], { value: template?.[each], placeholder: t.utm.examples[each] }))}
      </div>`,
    send: (data) => save(data, template),
  });
  if (name) {
    toast(texts.saved(name));
    await utmTemplates.load();
  }
}

async function remove(/** @type {Template} */ template) {
  const request = callJson('DELETE', path('utm-templates/{name}', template.name));
  const undo = () => put(template);
  await showOutcome(request, t.settings.utm.deleted(template.name), () => utmTemplates.load(), { undo });
}

const row = (/** @type {Template} */ template, /** @type {number} */ index) =>
  item({
    picture: iconTile('campaign'),
    title: html`<strong><bdi>${template.name}</bdi></strong>`,
    details: facts(
      ...UTM_NAMES.map(
        (name) => template[name] && html`${t.utm[name]}: <bdi class="fact-value">${template[name]}</bdi>`,
      ),
    ),
    actions: rowMenu(index, template.name, () => [
      { label: t.common.edit, icon: 'edit', run: () => edit(template), limit: limitOf('changeTemplates') },
      SEPARATOR,
      {
        label: t.common.delete,
        icon: 'bin',
        isDestructive: true,
        run: () => remove(template),
        limit: limitOf('changeTemplates'),
      },
    ]),
  });

/** @type {import('./view.js').Part} */
export const utmTemplatesPart = {
  icon: 'campaign',
  permission: 'write',
  show: () => void utmTemplates.load(),
  refresh: () => utmTemplates.refresh(),
  action: () =>
    unlessLimited(
      limitOf('changeTemplates'),
      t.settings.utm.new,
      addButton(t.settings.utm.new, () => edit(null)),
    ),
  render: () =>
    utmTemplates.show(({ templates }) =>
      templates.length > 0 ? listCard(templates.map(row)) : emptyCard('campaign', t.settings.utm.none),
    ),
};
