// Lets the list of a picker follow what is typed into its search field. The chosen people stay in the list.

import { localise } from '../locale.js';
import { enhance } from '../patching.js';
import { pause, requestPage } from '../requests.js';
import { keptChoices } from '../typed.js';

// The search waits for a pause in typing of this length.
const TYPING_MS = 150;

/**
 * @param {HTMLElement} picker
 * @param {Document} found
 */
function showMatches(picker, found) {
  const { picker: name = '', type = '' } = picker.dataset;
  picker.querySelectorAll('.choices label:not(:has(:checked))').forEach((label) => label.remove());
  const kept = [...picker.querySelectorAll('input')].map((input) => input.checked && input.value);
  for (const input of /** @type {NodeListOf<HTMLInputElement>} */ (found.querySelectorAll('.choices input'))) {
    if (!kept.includes(input.value)) {
      Object.assign(input, { name, type });
      picker.querySelector('.choices')?.append(input.parentElement ?? '');
    }
  }
  picker.querySelector('[role=status]')?.replaceChildren(found.querySelector('[role=status]')?.textContent ?? '');
  picker.querySelectorAll('time').forEach(localise);
}

/**
 * Lists the people whom the reader had found and chosen before the page was loaded again.
 * @param {HTMLElement} picker
 */
async function showKept(picker) {
  const listed = [...picker.querySelectorAll('input')].map(({ value }) => value);
  const missing = keptChoices(picker.dataset.picker ?? '').filter((id) => !listed.includes(id));
  const query = new URLSearchParams([...missing.map((id) => ['person', id]), ['without', picker.dataset.excluded ?? '']]);
  const answer = missing.length > 0 && await requestPage(`/people?${query}`);
  if (answer && answer.status === 200) {
    showMatches(picker, answer.response);
  }
}

enhance('[data-picker]', (/** @type {HTMLElement} */ picker) => {
  showKept(picker);
  const search = /** @type {HTMLInputElement} */ (picker.querySelector('[type=search]'));
  picker.querySelector('button')?.remove();
  search.addEventListener('keydown', (event) => event.key === 'Enter' && event.preventDefault());
  search.addEventListener('input', async () => {
    const typed = search.value;
    await pause(TYPING_MS);
    const query = new URLSearchParams({ 'person-search': typed, without: picker.dataset.excluded ?? '' });
    const answer = typed === search.value && await requestPage(`/people?${query}`);
    const found = answer && (answer.status === 200 ? answer.response : null);
    document.querySelector('[data-offline]')?.toggleAttribute('hidden', found !== null);
    if (found && typed === search.value) {
      showMatches(picker, found);
    }
  });
});
