// Offers a message about an open vote, which members can paste into their own chat or mail.

import { say } from './messages.js';
import { enhance } from './patching.js';

enhance('[data-share]', (/** @type {HTMLElement} */ part) => {
  /** @param {string} selector */
  const within = (selector) => /** @type {HTMLElement} */ (part.querySelector(selector));
  part.hidden = false;
  part.ontoggle = () => {
    within('.words > bdi:last-of-type').textContent = document.querySelector('h1')?.textContent ?? '';
    within('.words > span').textContent = location.origin + location.pathname;
  };
  within('button').onclick = async () => {
    try {
      await navigator.clipboard.writeText(within('.words').textContent ?? '');
      within('[role=status]').textContent = say('keys-copied');
    } catch {
      // The browser does not let pages copy, so the member has to do it.
      getSelection()?.selectAllChildren(within('.words'));
    }
  };
});
