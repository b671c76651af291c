// Sends a member's signed requests to the registrar.

import { Key, sha256, utf8 } from '../../../clients/js/signing.js';

const REQUEST_VALID_S = 900;

/**
 * Signs a request, sends it, and returns the answer. The signature is valid once, for this address and this body. A
 * refusal is thrown as an error with the `status` and the `code` of the answer.
 * @param {import('./identity.js').Identity} identity
 * @param {string} path
 * @param {Blob | Record<string, any>} content a file, or the members of a JSON object
 * @returns {Promise<any>}
 */
export async function askRegistrar({ agent, cluster, pair, registrar }, path, content = {}) {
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
  return registrarAnswer(await fetch(url, { method: 'POST', headers, body }));
}

/**
 * Returns the members of an answer, or throws its refusal.
 * @param {Response} answer
 * @returns {Promise<any>}
 */
export async function registrarAnswer(answer) {
  if (answer.ok) {
    return answer.json();
  }
  // A proxy answers without JSON if the registrar does not run.
  const { code, detail = 'the registrar does not answer; try again in a moment' } = await answer.json().catch(() => ({}));
  throw Object.assign(new Error(detail), { status: answer.status, code });
}
