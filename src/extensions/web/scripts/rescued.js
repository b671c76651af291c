// Shows text that could not be saved, until its writer removes it from this browser.

import { UnsentStore } from './unsent.js';

const rescuedBox = /** @type {HTMLElement} */ (document.getElementById('rescued'));
const rescuedText = /** @type {HTMLElement} */ (rescuedBox.querySelector('pre'));
const rescuedStore = new UnsentStore('rescued');

/** @param {string} text */
function showRescued(text) {
  rescuedText.textContent = text;
  rescuedBox.hidden = !text;
  return rescuedStore.keep(text).catch(console.error);
}

/** @param {string} text */
export function rescue(text) {
  const kept = showRescued([rescuedText.textContent, text].filter(Boolean).join('\n\n'));
  rescuedBox.focus();
  return kept;
}

rescuedBox.querySelector('button')?.addEventListener('click', () => showRescued(''));
if (globalThis.isSecureContext) {
  rescuedStore.inherit(rescue).catch(console.error);
}
