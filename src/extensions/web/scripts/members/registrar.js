// Sends a member's signed requests to the registrar.

import { Key, sha256, utf8 } from '../../../../../clients/js/signing.js';
import { LANGUAGE, say } from '../messages.js';

const REQUEST_VALID_S = 900;
const REGISTRAR_ANSWER_MS = 30_000;

/**
 * Signs a request, sends it, and returns the answer. The signature is valid once, for this address and this body.
 * @param {import('../keys/identity.js').Identity} identity
 * @param {string} path
 * @param {Blob | Record<string, any>} content a file, or the members of a JSON object
 * @param {number} [withinMs]
 * @returns {Promise<any>}
 */
export async function askRegistrar({ agent, cluster, pair, registrar }, path, content = {}, withinMs = REGISTRAR_ANSWER_MS) {
  const isFile = content instanceof Blob;
  const body = isFile ? new Uint8Array(await content.arrayBuffer()) : utf8(JSON.stringify(content));
  const url = registrar.replace(/\/+$/, '') + path;
  const key = await Key.fromPair(pair);
  const statement = await key.sign('aegis-request+jws', {
    aud: cluster, sub: agent, url, body: await sha256(body), jwk: key.jwk, jti: crypto.randomUUID(),
    exp: Math.floor(Date.now() / 1000) + REQUEST_VALID_S,
  });
  const headers = {
    authorization: `Aegis ${statement}`, 'content-type': isFile ? 'application/octet-stream' : 'application/json',
  };
  return postToRegistrar(url, body, headers, withinMs);
}

/**
 * Returns the members of the answer. A refusal is thrown as an error with its `status`, its `code`, and its `problem`.
 * The request is sent only once, since the registrar refuses a signature that it has seen before.
 * @param {string} url
 * @param {BodyInit} body
 * @param {Record<string, string>} [headers]
 * @returns {Promise<any>}
 */
export async function postToRegistrar(url, body, headers, withinMs = REGISTRAR_ANSWER_MS) {
  const answer = await fetch(url, {
    method: 'POST', body, signal: AbortSignal.timeout(withinMs),
    headers: { 'accept-language': LANGUAGE, 'content-type': 'application/json', ...headers },
  });
  if (answer.ok) {
    return answer.json();
  }
  // A proxy answers without JSON if the registrar does not run.
  const problem = await answer.json().catch(() => ({}));
  if (!problem.detail) {
    problem.message = say('script-no-registrar');
  }
  throw Object.assign(new Error(problem.detail ?? problem.message), { status: answer.status, code: problem.code, problem });
}
