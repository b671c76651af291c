// Signs with the key of this browser, and sends until a node has answered.

import { BaseClient } from '../../../../clients/js/base.js';
import { Mismatch, Refused, Unanswered, Unserved } from '../../../../clients/js/errors.js';
import { Key } from '../../../../clients/js/signing.js';
import { refresh } from './following.js';
import { readerIdentity } from './keys/identity.js';
import { fetchWithPass } from './keys/pass.js';
import { showState } from './reading.js';
import { fillRefusal } from './refusals.js';
import { pause } from './requests.js';
import { forgetTyped } from './typed.js';

// While no node answers, the request is sent again after this time.
const SEND_AGAIN_MS = 3_000;

/** Returns a client that signs as the page's reader, or `undefined` if this browser cannot. */
export async function signingClient(fetch = fetchWithPass) {
  const identity = await readerIdentity();
  if (!identity) {
    return undefined;
  }
  const { agent, genesis, pair } = identity;
  // The genesis document lacks a committee that was appointed later. The node is believed then, as it is about this script.
  const options = { genesis, timeoutS: 10, fetch, acceptUncertified: true };
  return new BaseClient(location.origin, agent, await Key.fromPair(pair), options);
}

/**
 * Returns the problem of a refusal for people, who know neither the names of the API's fields nor the ids of members.
 * @param {HTMLFormElement} form
 * @param {Refused} refusal
 * @returns {import('./refusals.js').Problem}
 */
function withNames(form, { detail, problem }) {
  const member = /** @type {HTMLInputElement | null} */ (form.querySelector('input[data-name]'));
  const named = (/** @type {string} */ word) => (word === member?.value && member.dataset.name) || word;
  return {
    ...problem,
    detail: detail.replace(/^`\w+`: /, '').replaceAll('`', '').replace(/^\S+/, named),
    arguments: Object.fromEntries(Object.entries(problem.arguments ?? {}).map(([name, value]) => [name, named(value)])),
  };
}

/** Stops a request because the page has changed. */
export class Outdated extends Error {}

/**
 * A form that replaces something must still show what it replaces.
 * @param {HTMLFormElement} form
 */
async function checkIsCurrent(form) {
  const outdated = await refresh();
  if (!outdated) throw new Unserved({});
  if (outdated.has(form)) throw new Outdated();
}

/**
 * Repeats a request until a node has answered. Returns the answer, or shows in the form why there is none.
 * @type {(form: HTMLFormElement, client: BaseClient, send: () => Promise<any>, signal: AbortSignal) => Promise<any>}
 */
async function untilAnswered(form, client, send, signal) {
  let attempt = send;
  while (!signal.aborted) {
    try {
      return await attempt();
    } catch (error) {
      if (signal.aborted) break;
      if (error instanceof Unanswered) {
        // The request may have taken effect, so exactly the same bytes are sent again.
        const { request } = error;
        attempt = () => client.send(request);
      } else if (!(error instanceof Unserved)) {
        console.error(error);
        if (error instanceof Refused) {
          await fillRefusal(form, withNames(form, error));
        }
        const states = { refused: Refused, different: Mismatch, changed: Outdated };
        showState(form, Object.entries(states).find(([, kind]) => error instanceof kind)?.[0] ?? 'failed');
        break;
      }
      showState(form, 'waiting');
      await pause(SEND_AGAIN_MS);
    }
  }
  return undefined;
}

/**
 * Signs and sends what a form shows. The form is locked meanwhile, so it cannot show anything else, and it stays locked
 * once a node has accepted it. Returns the answer, or `undefined` if the form says why there is none.
 * @param {HTMLFormElement} form
 * @param {(client: BaseClient) => Promise<any>} send must not read the form, whose fields are disabled by then
 */
export async function sendSigned(form, send, fetch = fetchWithPass) {
  const controls = /** @type {HTMLButtonElement[]} */ ([...form.querySelectorAll(':is(button, input, select, textarea):enabled:not([data-withdraws])')]);
  const [focused, stop] = [/** @type {HTMLElement | null} */ (document.activeElement), new AbortController()];
  /** @param {boolean} isLocked */
  const lock = (isLocked) => {
    form.ariaBusy = isLocked ? 'true' : null;
    controls.forEach((control) => { control.disabled = isLocked; });
  };
  lock(true);
  const withdrawn = new Promise((resolve) => {
    Object.assign(form.querySelector('[data-withdraws]') ?? {}, {
      onclick: () => {
        stop.abort();
        showState(form, 'withdrawn');
        resolve(undefined);
      },
    });
  });
  const client = await signingClient(async (url, request) => {
    stop.signal.throwIfAborted();
    return fetch(url, request);
  });
  showState(form, client ? 'sending' : 'no-key');
  const answer = client && await Promise.race([withdrawn, untilAnswered(form, client, async () => {
    if ('saves' in form.dataset) await checkIsCurrent(form);
    return send(client);
  }, stop.signal)]);
  if (answer === undefined) {
    lock(false);
    if (document.activeElement === document.body) focused?.focus();
  } else {
    forgetTyped(form);
  }
  return answer;
}
