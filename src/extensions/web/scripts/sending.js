// Signs with the key of this browser, and sends until a node has answered.

import { BaseClient } from '../../../../clients/js/base.js';
import { Mismatch, Refused, Unanswered, Unserved } from '../../../../clients/js/errors.js';
import { Key } from '../../../../clients/js/signing.js';
import { readerIdentity } from './keys/identity.js';
import { fetchWithPass } from './keys/pass.js';
import { showState } from './reading.js';
import { fillRefusal } from './refusals.js';
import { pause } from './requests.js';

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

/**
 * Repeats a request until a node has answered. Returns the answer, or shows in the form why there is none.
 * @param {HTMLFormElement} form
 * @param {BaseClient} client
 * @param {() => Promise<any>} send
 * @returns {Promise<any>}
 */
export async function untilAnswered(form, client, send) {
  let attempt = send;
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      if (error instanceof Unanswered) {
        // The request may have taken effect, so exactly the same bytes are sent again.
        const { request } = error;
        attempt = () => client.send(request);
      } else if (!(error instanceof Unserved)) {
        console.error(error);
        if (error instanceof Refused) {
          await fillRefusal(form, withNames(form, error));
        }
        const state = error instanceof Refused ? 'refused' : 'failed';
        showState(form, error instanceof Mismatch ? 'different' : state);
        return undefined;
      }
      showState(form, 'waiting');
      await pause(SEND_AGAIN_MS);
    }
  }
}
