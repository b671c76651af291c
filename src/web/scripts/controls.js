// Buttons and outputs of the pages about keys.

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

/** @param {number} seconds since 1970 */
export const dateAndTime = (seconds) => new Date(seconds * 1000).toLocaleString(navigator.languages, { dateStyle: 'long', timeStyle: 'short' });

/**
 * Shows why something has failed.
 * @param {any} error
 */
export function showProblem(error) {
  console.error(error);
  const output = /** @type {HTMLElement} */ (document.querySelector('[data-problem]'));
  const reason = error.detail ?? error.message;
  output.textContent = error instanceof TypeError ? output.dataset.problem ?? '' : `This did not work: ${reason}.`;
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
      throw new Error('this browser does not let pages copy; select the text and copy it yourself');
    });
    showIf(within, 'copied', true);
  });
}
