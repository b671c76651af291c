// Keeps what is typed into any form until it is sent, or the tab is closed.
//
// The tab's storage has a record for each address, with the fields that the reader has changed. So they survive Back, a
// reload, a lost network and a new sign-in. A text that the page has no place for any more is shown for copying.

import { isFixed } from './following.js';
import { enhance } from './patching.js';
import { rescue } from './rescued.js';

/** @typedef {HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement} Field */
/** @typedef {{ value: any, before?: string, isText?: boolean }} Entry `before` is the saved text that the reader has changed. */

const KEPT_FIELDS = ':is(input, textarea, select):not([type=hidden], [type=file], [type=search], [readonly], [data-unkept] *)';
// The names of values that a script keeps beside the fields begin with this.
const BESIDE = '.';

const { reader = '' } = document.documentElement.dataset;
const address = location.pathname + location.search;
const notice = /** @type {HTMLElement} */ (document.querySelector('[data-notice=typed]'));

/**
 * A browser that refuses its storage to pages cannot keep a key either, and only reads.
 * @template T
 * @param {(storage: Storage) => T} use
 */
function inStorage(use) {
  try {
    return use(sessionStorage);
  } catch (error) {
    console.error(error);
    return undefined;
  }
}

const stored = inStorage((storage) => JSON.parse(storage.getItem(address) ?? '{}')) ?? {};
/** @type {Record<string, Entry>} */
const entries = [reader, ''].includes(stored.reader) ? stored.entries : {};

const save = () => inStorage((storage) => (
  Object.keys(entries).length ? storage.setItem(address, JSON.stringify({ reader, entries })) : storage.removeItem(address)
));

/**
 * @param {Field} field
 * @returns {field is HTMLInputElement & { type: 'radio' | 'checkbox' }}
 */
const isChoice = (field) => ['radio', 'checkbox'].includes(field.type);
/** @param {Field} field */
const nameOf = (field) => (isChoice(field) ? field.name : field.id || field.name);
/** @param {ParentNode} within */
const fieldsIn = (within) => [.../** @type {NodeListOf<Field>} */ (within.querySelectorAll(KEPT_FIELDS))].filter(nameOf);

/** @param {Field} field */
function keepField(field) {
  const chosen = () => fieldsIn(field.form ?? document).filter((other) => other.name === field.name && other.matches(':checked'));
  entries[nameOf(field)] = isChoice(field) ? { value: chosen().map(({ value }) => value) } : {
    value: field.value, before: 'defaultValue' in field ? field.defaultValue : undefined, isText: field.matches('textarea, [type=text]'),
  };
}

/** @type {(form: HTMLFormElement, name: string, value: unknown) => void} */
export function keepValue(form, name, value) {
  form.toggleAttribute('data-typed', true);
  entries[BESIDE + name] = { value };
  save();
}

/** @param {string} name */
export const keptValue = (name) => entries[BESIDE + name]?.value;

/** @type {(name: string) => string[]} */
export const keptChoices = (name) => (isFixed ? undefined : entries[name]?.value) ?? [];

/**
 * Forgets the entries of a form that was sent, and those of the steps that have led to it.
 * @param {HTMLFormElement} [form] without it, all entries of the page
 */
export function forgetTyped(form) {
  const others = fieldsIn(document).filter((field) => form && field.form !== form).map(nameOf);
  Object.keys(entries).filter((name) => !others.includes(name)).forEach((name) => delete entries[name]);
  inStorage((storage) => Object.keys(storage).filter((key) => key.split('?')[0] === location.pathname).forEach((key) => storage.removeItem(key)));
  save();
  form?.removeAttribute('data-typed');
  notice.hidden ||= !Object.keys(entries).length;
}

/**
 * Returns whether the field has changed.
 * @type {(field: Field, entry: Entry) => boolean}
 */
function restoreField(field, { value, before }) {
  if (isChoice(field)) {
    const wasChecked = field.checked;
    field.checked = value.includes(field.value);
    return field.checked !== wasChecked;
  }
  if (field.value === value) {
    return false;
  }
  // Somebody else has saved another text meanwhile, which the reader must see.
  if (field.closest('[data-saves]') && before !== undefined && before !== field.value) {
    rescue(value);
    delete entries[nameOf(field)];
    save();
    return false;
  }
  field.value = value;
  return true;
}

/** @param {HTMLFormElement} form */
function restore(form) {
  for (const field of fieldsIn(form)) {
    const entry = entries[nameOf(field)];
    if (entry && isFixed) {
      // The node has filled in the form, and may have corrected it.
      keepField(field);
      save();
    } else if (entry && restoreField(field, entry)) {
      for (let fold = field.closest('details'); fold; fold = fold.parentElement?.closest('details') ?? null) fold.open = true;
      form.toggleAttribute('data-typed', true);
      notice.hidden = false;
    }
  }
}

/** Hands over the texts whose fields are gone, unless the page shows them because they have arrived. */
function rescueOrphans() {
  const [names, words] = [fieldsIn(document).map(nameOf), document.querySelector('main')?.textContent ?? ''];
  for (const [name, { value, isText }] of Object.entries(entries).filter(([each]) => !each.startsWith(BESIDE) && !names.includes(each))) {
    if (isText && !words.includes(value.trim())) rescue(value);
    delete entries[name];
    save();
  }
}

addEventListener('input', ({ target }) => {
  const field = /** @type {Field} */ (target);
  // The texts of a draft are saved while they are typed.
  if (field.matches?.('form:not([data-draft]) :not([type=search])')) {
    field.form?.toggleAttribute('data-typed', true);
  }
  if (field.form && field.matches(KEPT_FIELDS) && nameOf(field)) {
    keepField(field);
    save();
  }
});
addEventListener('reset', ({ target }) => forgetTyped(/** @type {HTMLFormElement} */ (target)));
// `aegis ui` signs the forms that it gets, and shows their entries again after a refusal.
addEventListener('submit', (event) => {
  const form = /** @type {HTMLFormElement} */ (event.target);
  if (!event.defaultPrevented && form.matches('[method=post]:not([data-previews])') && !event.submitter?.matches('[formnovalidate]')) {
    forgetTyped(form);
  }
});
notice.querySelector('button')?.addEventListener('click', () => {
  forgetTyped();
  document.querySelectorAll('form').forEach((form) => form.removeAttribute('data-typed'));
  location.reload();
});
enhance('form', restore);
if (!isFixed && !document.querySelector('[data-temporary]')) {
  rescueOrphans();
}
