// The script of every page: it signs in, and has the functions that the other scripts share.

import { recogniseReader } from './keys/pass.js';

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

showState(document.querySelector('footer') ?? document.body, 'local-time');
// Browsers only have keys on pages that were not changed on the way (HTTPS, or this machine).
if (globalThis.isSecureContext && !('joining' in document.documentElement.dataset)) {
  recogniseReader().catch(console.error);
}
