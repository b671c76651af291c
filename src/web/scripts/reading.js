// The script of every page: it signs in, and has the functions that the other scripts share.

import { recogniseReader } from './pass.js';

// A node holds a request for up to 25 seconds if there is no news.
const ANSWER_WITHIN_MS = 35_000;

/** @param {number} ms */
export const pause = (ms) => new Promise((resolve) => { setTimeout(resolve, ms); });

/**
 * Shows the elements for these states, and hides those for other states.
 * @param {Element} within
 * @param {string} states separated by spaces
 */
export function showState(within, states) {
  const shown = states.split(' ');
  for (const element of /** @type {NodeListOf<HTMLElement>} */ (within.querySelectorAll('[data-state]'))) {
    element.hidden = !element.dataset.state?.split(' ').some((state) => shown.includes(state));
  }
}

/**
 * Asks for a page. The browser itself parses the answer, so that no script has to write HTML.
 * @param {string} address
 * @returns {Promise<XMLHttpRequest>}
 */
export const requestPage = (address) => new Promise((resolve) => {
  const request = new XMLHttpRequest();
  request.open('GET', address);
  request.responseType = 'document';
  request.timeout = ANSWER_WITHIN_MS;
  request.onloadend = () => resolve(request);
  request.send();
});

showState(document.querySelector('footer') ?? document.body, 'local-time');
// Browsers only have keys on pages that were not changed on the way (HTTPS, or this machine).
if (globalThis.isSecureContext && !('joining' in document.documentElement.dataset)) {
  recogniseReader().catch(console.error);
}
