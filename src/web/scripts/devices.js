// Further keys of a member. A key that the member has already asks the registrar for another one.

import { Key } from '../../../clients/js/signing.js';
import { postJson } from './pass.js';
import { registrarAnswer } from './registrar.js';

/** @typedef {import('./identity.js').Identity} Identity */

/**
 * A key as the registrar lists it. `since` is the time when it was added, and `from` is set while it waits.
 * @typedef {{ kid: string, name: string | null, is_code: boolean, since: number | null, from: number | null }} Device
 */

const DEVICE_STATEMENT_S = 600;

/**
 * @param {CryptoKeyPair} pair
 * @param {Record<string, any>} claims
 */
async function signForRegistrar(pair, claims) {
  const key = await Key.fromPair(pair);
  return key.sign('aegis-device+jws', { ...claims, jwk: key.jwk, exp: Math.floor(Date.now() / 1000) + DEVICE_STATEMENT_S });
}

/**
 * Signs a statement for the registrar. A link for another device contains one with the command `add`.
 * @param {Identity} identity
 * @param {string | Record<string, string>} command
 */
export const deviceStatement = ({ agent, cluster, pair, type }, command) => (
  signForRegistrar(pair, { aud: cluster, sub: agent, type, command })
);

/**
 * Signs the registration of a new key with this key. The registrar attests it.
 * @param {Key} key
 * @param {Identity} member
 * @param {number} weight the member's voting weight
 */
export const registration = (key, { agent, cluster, type }, weight) => key.sign('aegis-registration+jws', {
  aud: cluster, agent_id: agent, type, weight, jwk: key.jwk,
});

/**
 * Sends a request whose body contains its signatures.
 * @param {Identity} identity
 * @param {string} path
 * @param {Record<string, any>} body
 */
export const tellRegistrar = async ({ registrar }, path, body) => registrarAnswer(await postJson(registrar + path, body));

/**
 * Asks whose key this is and until when it waits, and names the device that has it. The agent may be unknown.
 * @param {Identity} identity
 * @param {string} [name]
 * @returns {Promise<{ agent: string, from: number | null }>}
 */
export async function askAboutKey(identity, name) {
  const statement = await signForRegistrar(identity.pair, { aud: identity.cluster, sub: identity.agent || undefined, name });
  return tellRegistrar(identity, '/devices/holder', { statement });
}
