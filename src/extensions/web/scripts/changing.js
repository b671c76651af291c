// Sends the changes that buttons and choices stand for, and brings the page up to date afterwards.
//
// A control has the method and the path of its request in `data-route`, and the body in `data-body`. A list of bodies stands
// for several requests. A body whose `id` is null gets a random one, so that it applies once however often it is sent.

import { Refused } from '../../../../clients/js/errors.js';
import { DRAFT_RETRY_MS, draftRequest } from './drafts/draftpass.js';
import { refresh } from './following.js';
import { enhance } from './patching.js';
import { showState } from './reading.js';
import { fillRefusal } from './refusals.js';
import { pause } from './requests.js';

const sendingNotice = document.getElementById('sending') ?? document.createElement('section');
/** @type {Promise<unknown>} */
let lastChange = Promise.resolve();

/**
 * @param {string} route
 * @param {unknown} body
 */
async function untilSaved(route, body) {
  for (;;) {
    try {
      const answer = await draftRequest(route, body);
      showState(sendingNotice, '');
      return answer;
    } catch (error) {
      // A node that lacks a version gets it as soon as it reaches the others.
      if (error instanceof Refused && error.code !== 'unknown_version') {
        await fillRefusal(sendingNotice, error.problem);
        showState(sendingNotice, 'refused');
        return undefined;
      }
      showState(sendingNotice, 'waiting');
      await pause(DRAFT_RETRY_MS);
    }
  }
}

/**
 * Sends a change after the earlier ones, until a node has answered. Returns the answer, or shows the refusal.
 * @param {string} route
 * @param {unknown} [body]
 * @returns {Promise<any>}
 */
export function sendChange(route, body) {
  lastChange = lastChange.then(() => untilSaved(route, body));
  return lastChange;
}

/**
 * Calls `send` for each submit of a form, except while the last call is still running.
 * @param {string} selector
 * @param {(form: HTMLFormElement) => Promise<unknown>} send
 */
export function onSubmit(selector, send) {
  enhance(selector, (/** @type {HTMLFormElement} */ form) => form.addEventListener('submit', async (event) => {
    event.preventDefault();
    if (!form.ariaBusy) {
      form.ariaBusy = 'true';
      await send(form).finally(() => { form.ariaBusy = null; });
    }
  }));
}

/** @param {HTMLElement} control */
async function useControl(control) {
  const { body = 'null', confirm: question, next } = control.dataset;
  const route = control.closest('[data-route]')?.getAttribute('data-route');
  if (!route || control.ariaDisabled === 'true' || (question && !confirm(question))) {
    return;
  }
  control.ariaDisabled = String(control.matches('button'));
  let answer;
  for (const each of [JSON.parse(body)].flat()) {
    answer = await sendChange(route, each?.id === null ? { ...each, id: crypto.randomUUID() } : each ?? undefined);
    if (!answer) break;
  }
  if (answer && next) {
    location.assign(next);
  } else {
    await refresh();
    control.ariaDisabled = null;
    // A choice that was refused must not stay on the page.
    for (const choice of answer ? [] : control.closest('[data-route]')?.querySelectorAll('input, option') ?? []) {
      Object.assign(choice, { checked: choice.hasAttribute('checked'), selected: choice.hasAttribute('selected') });
    }
  }
}

addEventListener('click', ({ target }) => {
  if (target instanceof HTMLButtonElement) {
    useControl(target);
  }
});
addEventListener('change', ({ target }) => useControl(/** @type {HTMLElement} */ (target instanceof HTMLSelectElement ? target.selectedOptions[0] : target)));
sendingNotice.querySelector('button')?.addEventListener('click', () => showState(sendingNotice, ''));
