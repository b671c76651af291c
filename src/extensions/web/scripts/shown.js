// Compares what a page shows with what the voter would sign.

import { canonical } from '../../../../clients/js/signing.js';
import { showsMarkdown } from './drafts/markdown.js';

/** @typedef {import('../../../../clients/js/base.js').Proposal} Proposal */

// Pages replace control characters and invisible ones, except for those that shape a letter or an emoji. `invisible.rs`
// has the same rules.
const SHAPING = /(?<=[^\p{ASCII}\p{DI}])(?:\ufe0f\u200d|\ufe0e|\ufe0f|[\u180b-\u180f]|[\u200b-\u200d]|[\u{e0100}-\u{e010f}])|\ufe0f(?=\u20e3)/u;
const HIDING = /[\p{Cc}\p{DI}\u2028\u2029\ufff9-\ufffb]/u;
const KEPT_OR_HIDING = new RegExp(`([\t\n]|${SHAPING.source})|${HIDING.source}`, 'gu');

/**
 * Returns a signed value as pages show it.
 * @param {any} value
 */
export function shownText(value) {
  const text = typeof value === 'string' ? value : canonical(value);
  return text.replaceAll('\r\n', '\n').replace(KEPT_OR_HIDING, (_, kept) => kept ?? '\ufffd');
}

/**
 * JSON can write one number in several ways, like `100` and `100.0`.
 * @param {string} shown
 * @param {any} value
 */
function isSameValue(shown, value) {
  try {
    return shown === shownText(value) || (typeof value !== 'string' && shownText([JSON.parse(shown)]) === shownText([value]));
  } catch {
    return false;
  }
}

/**
 * @param {ParentNode} page
 * @param {string} name
 */
const signedElements = (page, name) => [...page.querySelectorAll(`[data-signed="${CSS.escape(name)}"]`)];

/**
 * Returns whether the page shows the description of a document. One that is empty or repeats the title can be left out.
 * @param {ParentNode} page
 * @param {Record<string, any>} document
 */
export function showsDescription(page, { type, title, description }) {
  const elements = signedElements(page, 'document.description');
  const text = shownText(description);
  // Approvals are never Markdown.
  const shows = (/** @type {Element} */ element) => (
    type !== 'approval' && element.matches('.prose')
      ? element.checkVisibility?.() !== false && showsMarkdown(element, text) : element.textContent === text
  );
  return elements.length ? elements.every(shows) : ['', title].includes(description);
}

/**
 * Returns the names of all members of the document and the terms that the page does not show exactly.
 * @param {ParentNode} page
 * @param {Proposal} proposal
 */
export function differences(page, { document, terms }) {
  const members = [['document', document], ['terms', terms]].flatMap(([part, object]) => (
    Object.entries(/** @type {Record<string, any>} */ (object)).map(([name, value]) => [`${part}.${name}`, value])
  ));
  const ids = (document.options ?? []).map((/** @type {any} */ option) => option.id ?? option);
  const given = document.content?.alternatives;
  const names = Array.isArray(given) && given.length === ids.length && given.every((name) => typeof name === 'string') ? given : ids;
  // The id follows a name that could be taken for another option.
  const options = ids.map((/** @type {string} */ id, /** @type {number} */ index) => [`option.${id}`, names[index], `${names[index]} (${id})`]);
  const isShown = (/** @type {any[]} */ [name, ...values]) => {
    if (name === 'document.description') {
      return showsDescription(page, document);
    }
    const elements = signedElements(page, name);
    return elements.length > 0 && elements.every((element) => values.some((value) => isSameValue(element.textContent ?? '', value)));
  };
  return [...members, ...options].filter((member) => !isShown(member)).map(([name]) => name);
}
