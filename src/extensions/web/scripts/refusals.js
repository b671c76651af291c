// Shows why a node or the registrar has refused something, in the page's language if there is a translation.

import { LANGUAGE } from './messages.js';
import { askNode } from './requests.js';

/**
 * A problem document. `detail` is English, and `message` is in the page's language.
 * @typedef {{ detail?: string, message?: string, reason?: string, arguments?: Record<string, string> }} Problem
 */

const TRANSLATION_MS = 3_000;

/** @type {WeakMap<Problem, Promise<string | undefined>>} */
const translations = new WeakMap();

/** @type {WeakMap<HTMLElement, Problem>} */
export const shownProblems = new WeakMap();

/** @param {Problem} problem */
async function translate({ message, reason, arguments: values }) {
  if (message || !reason || LANGUAGE === 'en') {
    return message;
  }
  const answer = await askNode(`/refusal?${new URLSearchParams({ reason, ...values })}`, { signal: AbortSignal.timeout(TRANSLATION_MS) });
  return answer.ok ? answer.text() : undefined;
}

/**
 * Writes the sentence of a problem into an element.
 * @param {HTMLElement} element
 * @param {Problem} problem
 */
export async function writeRefusal(element, problem) {
  const { detail = '' } = problem;
  const translation = translations.get(problem) ?? translate(problem).catch(() => undefined);
  translations.set(problem, translation);
  shownProblems.set(element, problem);
  const words = await translation;
  // A later refusal may have taken the place of this one.
  if (shownProblems.get(element) === problem) {
    element.lang = words ? LANGUAGE : 'en';
    element.textContent = (words || detail).replaceAll('`', '');
  }
}

/**
 * @param {ParentNode} within
 * @param {Problem} problem
 */
export function fillRefusal(within, problem) {
  const outputs = /** @type {NodeListOf<HTMLElement>} */ (within.querySelectorAll('[data-fill=refusal]'));
  return Promise.all([...outputs].map((output) => writeRefusal(output, problem)));
}
