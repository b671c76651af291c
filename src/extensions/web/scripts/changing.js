// Sends the changes that buttons and choices stand for, and brings the parts of the page up to date afterwards.
//
// A control has the method and the path of its request in `data-route`, and the body in `data-body`. A list of bodies stands
// for several requests. A body whose `id` is null gets a random one, so that it applies once however often it is sent.

import { Refused } from '../../../../clients/js/errors.js';
import { DRAFT_RETRY_MS, draftRequest } from './drafts/draftpass.js';
import { replacePart } from './following.js';
import { localise } from './locale.js';
import { renewPass } from './keys/pass.js';
import { showState } from './reading.js';
import { fillRefusal } from './refusals.js';
import { pause, requestPage } from './requests.js';

// While others type, the page asks for its parts at most this often.
const PARTS_PAUSE_MS = 700;

const sendingNotice = document.getElementById('sending') ?? document.createElement('section');
/** @type {Promise<unknown>} */
let lastChange = Promise.resolve();
let arePartsStale = false;
let isRefreshing = false;

/** Replaces the parts that have changed. Returns whether it could replace all of them. */
async function replaceParts() {
  const query = new URLSearchParams(location.search);
  query.set('parts', '');
  const { status, response: page } = await requestPage(`?${query}`);
  if (status === 404) {
    // The read pass may have expired.
    await renewPass().catch(console.error);
  }
  if (status !== 200 || page?.documentElement.dataset.reader !== document.documentElement.dataset.reader) {
    return status === 410;
  }
  document.title = page.title;
  let isComplete = true;
  for (const part of page.querySelectorAll('[data-part]')) {
    const [shown, fresh, selection] = [document.getElementById(part.id), document.importNode(part, true), getSelection()];
    localise(fresh);
    if (shown && !shown.isEqualNode(fresh)) {
      // No part moves while the reader presses something. A part also waits while text in it is selected.
      if (document.querySelector('main :active') || (!selection?.isCollapsed && selection?.containsNode(shown, true))) {
        isComplete = false;
      } else {
        replacePart(shown, fresh);
      }
    }
  }
  return isComplete;
}

export async function refreshParts() {
  arePartsStale = true;
  if (isRefreshing) {
    return;
  }
  isRefreshing = true;
  while (arePartsStale) {
    arePartsStale = false;
    const isComplete = await replaceParts();
    arePartsStale ||= !isComplete;
    await pause(isComplete ? PARTS_PAUSE_MS : DRAFT_RETRY_MS);
  }
  isRefreshing = false;
}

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
  const form = /** @type {HTMLFormElement | null} */ (document.querySelector(selector));
  form?.addEventListener('submit', async (event) => {
    event.preventDefault();
    if (!form.ariaBusy) {
      form.ariaBusy = 'true';
      await send(form).finally(() => { form.ariaBusy = null; });
    }
  });
}

/** @param {HTMLElement} control */
async function useControl(control) {
  const { body = 'null', confirm: question, next } = control.dataset;
  const route = control.closest('[data-route]')?.getAttribute('data-route');
  if (!route || control.ariaDisabled === 'true' || (question && !confirm(question))) {
    return;
  }
  // The mark also makes the part differ from the node's, so a choice that is refused does not stay on the page.
  control.ariaDisabled = String(control.matches('button'));
  let answer;
  for (const each of [JSON.parse(body)].flat()) {
    answer = await sendChange(route, each?.id === null ? { ...each, id: crypto.randomUUID() } : each ?? undefined);
    if (!answer) break;
  }
  if (answer && next) {
    location.assign(next);
  } else {
    refreshParts();
  }
}

addEventListener('click', ({ target }) => {
  if (target instanceof HTMLButtonElement) {
    useControl(target);
  }
});
addEventListener('change', ({ target }) => useControl(/** @type {HTMLElement} */ (target instanceof HTMLSelectElement ? target.selectedOptions[0] : target)));
sendingNotice.querySelector('button')?.addEventListener('click', () => showState(sendingNotice, ''));
