// Buttons and outputs of the pages about keys.

import { say } from './messages.js';
import { writeRefusal } from './refusals.js';

/**
 * Fills in the texts with a name.
 * @param {ParentNode} within
 * @param {string} name
 * @param {string} text
 */
export function fillIn(within, name, text) {
  within.querySelectorAll(`[data-fill="${name}"]`).forEach((output) => { output.textContent = text; });
}

/**
 * Shows or hides the elements that are there only under a condition.
 * @param {ParentNode} within
 * @param {string} condition
 * @param {unknown} holds
 */
export function showIf(within, condition, holds) {
  within.querySelectorAll(`[data-if="${condition}"]`).forEach((element) => element.toggleAttribute('hidden', !holds));
}

/**
 * Shows why something has failed.
 * @param {any} error
 */
export async function showProblem(error) {
  console.error(error);
  const output = /** @type {HTMLElement} */ (document.querySelector('[data-problem]'));
  if (error instanceof TypeError || error.name === 'TimeoutError') {
    output.textContent = output.dataset.problem ?? '';
  } else {
    // The reason has an element of its own, since it may be in English.
    const reason = document.createElement('bdi');
    await writeRefusal(reason, error.problem ?? error);
    const [before = '', after = ''] = say('script-did-not-work', { reason: '\0' }).split('\0');
    output.replaceChildren(before, reason, after);
  }
  output.hidden = false;
  output.scrollIntoView({ block: 'nearest' });
}

/**
 * Lets the buttons with a name do something, and shows the error if it fails.
 * @param {ParentNode} within
 * @param {string} name
 * @param {(button: HTMLButtonElement) => Promise<unknown>} act
 */
export function onClick(within, name, act) {
  for (const button of /** @type {NodeListOf<HTMLButtonElement>} */ (within.querySelectorAll(`[data-do="${name}"]`))) {
    button.onclick = async (event) => {
      event.preventDefault();
      if (button.form?.reportValidity() !== false) {
        document.querySelector('[data-problem]')?.setAttribute('hidden', '');
        button.disabled = true;
        await act(button).catch(showProblem);
        button.disabled = false;
      }
    };
  }
}

/**
 * Lets the button "copy" put a text on the clipboard.
 * @param {ParentNode} within
 * @param {() => string} text
 */
export function enableCopying(within, text) {
  onClick(within, 'copy', async () => {
    await navigator.clipboard.writeText(text()).catch(() => {
      throw new Error(say('script-cannot-copy'));
    });
    showIf(within, 'copied', true);
  });
}
