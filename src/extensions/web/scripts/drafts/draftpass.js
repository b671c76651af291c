// Sends requests about drafts and questions. They carry the draft pass: a signed statement that only these routes accept.

import { Refused } from '../../../../../clients/js/errors.js';
import { Key } from '../../../../../clients/js/signing.js';
import { readerIdentity } from '../keys/identity.js';
import { say } from '../messages.js';
import { askNode, LONG_POLL_MS } from '../requests.js';

// Each request has a new pass, so that none works after the reader has signed out. It only has to outlast a wrong clock.
const DRAFT_PASS_S = 3_600;
// While no node answers, a request is sent again after this time.
export const DRAFT_RETRY_MS = 2_000;

/** Returns the headers of a request with a new draft pass. */
export async function draftHeaders() {
  const identity = await readerIdentity();
  if (!identity) {
    const message = say('script-no-key');
    throw new Refused({ status: 401, detail: message, message });
  }
  const iat = Math.floor(Date.now() / 1000);
  const claims = { aud: identity.cluster, sub: identity.agent, iat, exp: iat + DRAFT_PASS_S, origin: location.origin };
  const pass = await (await Key.fromPair(identity.pair)).sign('aegis-draft+jws', claims);
  return { authorization: `DraftPass ${pass}`, 'content-type': 'application/json' };
}

/**
 * Returns the answer. Throws `Refused` if a node refuses the request, and another error if none can serve it now.
 * @param {string} route a method and a path, like `GET /drafts`
 * @param {unknown} [body]
 * @param {AbortController} [controller] can end the request
 * @returns {Promise<any>}
 */
export async function draftRequest(route, body, controller = new AbortController()) {
  const [method, path] = route.split(' ');
  const request = { method, headers: await draftHeaders(), body: JSON.stringify(body), signal: controller.signal };
  // This also ends an attempt that still hangs after another one was answered.
  setTimeout(() => controller.abort(), LONG_POLL_MS);
  const answer = await askNode(`/api/v1/consensus${path}`, request);
  const content = answer.status === 204 ? {} : await answer.json();
  if (answer.ok) {
    return content;
  }
  const isTemporary = [408, 429].includes(answer.status) || (answer.status >= 500 && answer.status !== 507);
  throw isTemporary ? new TypeError(content.detail) : new Refused(content);
}
