// Compares what a page shows with what the voter would sign.

import { canonical } from '../../../clients/js/signing.js';
import { showsMarkdown } from './markdown.js';

/** @typedef {import('../../../clients/js/client.js').Proposal} Proposal */

// Pages replace characters that could hide other text or change its order.
// eslint-disable-next-line no-control-regex
const HIDING = /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u2028-\u202e\u2066-\u2069]/g;

/**
 * Returns a signed value as pages show it.
 * @param {any} value
 */
export function shownText(value) {
  const text = typeof value === 'string' ? value : canonical(value);
  return text.replaceAll('\r\n', '\n').replace(HIDING, '\ufffd');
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
  const names = document.content?.alternatives?.length === ids.length ? document.content.alternatives : ids;
  const options = ids.map((/** @type {string} */ id, /** @type {number} */ index) => [`option.${id}`, names[index]]);
  const isShown = (/** @type {any[]} */ [name, value]) => {
    if (name === 'document.description') {
      return showsDescription(page, document);
    }
    const elements = signedElements(page, name);
    return elements.length > 0 && elements.every((element) => element.textContent === shownText(value));
  };
  return [...members, ...options].filter((member) => !isShown(member)).map(([name]) => name);
}
