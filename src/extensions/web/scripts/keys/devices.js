// Further keys of a member. A key that the member has already asks the registrar for another one.

import { Key } from '../../../../../clients/js/signing.js';
import { postToRegistrar } from '../members/registrar.js';

/** @typedef {import('./identity.js').Identity} Identity */

/**
 * A key as the registrar lists it. `since` is the time when it was added, and `from` is set while it waits.
 * @typedef {{
 *   kid: string, name: string | null, is_code: boolean, is_replacement: boolean, since: number | null, from: number | null,
 * }} Device
 */

const DEVICE_STATEMENT_S = 600;
// The manual puts the registrar at this address.
export const USUAL_REGISTRAR = `${location.origin}/registrar`;

/**
 * The address of a page whose content security policy allows requests to a registrar.
 * @param {string} path
 * @param {string} registrar
 */
export const pageFor = (path, registrar) => (registrar === USUAL_REGISTRAR ? path : `${path}?${new URLSearchParams({ registrar })}`);

/**
 * Returns the identity with its registrar, or opens this page again if it may not ask that registrar. A link cannot replace
 * the registrar that this browser knows: another one could hide the keys that wait.
 * @param {Identity} identity
 * @param {string} [named] the registrar that the address of this page names
 */
export function withRegistrar(identity, named) {
  const registrar = identity.registrar || named || USUAL_REGISTRAR;
  if (registrar === named || registrar === USUAL_REGISTRAR) {
    return { ...identity, registrar };
  }
  location.replace(pageFor(location.pathname, registrar) + location.hash);
  return undefined;
}

/**
 * @param {Identity} identity
 * @param {Record<string, any>} claims
 */
async function signForRegistrar({ cluster, pair, registrar }, claims) {
  const key = await Key.fromPair(pair);
  const exp = Math.floor(Date.now() / 1000) + DEVICE_STATEMENT_S;
  return key.sign('aegis-device+jws', { ...claims, aud: cluster, registrar, jwk: key.jwk, exp });
}

/**
 * Signs a statement for the registrar. A link for another device contains one with the command `add`.
 * @param {Identity} identity
 * @param {string | Record<string, string>} command
 */
export const deviceStatement = (identity, command) => signForRegistrar(identity, { sub: identity.agent, type: identity.type, command });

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
export const tellRegistrar = ({ registrar }, path, body) => postToRegistrar(registrar + path, JSON.stringify(body));

/**
 * Asks whose key this is and until when it waits, and names the device that has it. The agent may be unknown.
 * @param {Identity} identity
 * @param {string} [name]
 * @returns {Promise<{ agent: string, from: number | null }>}
 */
export async function askAboutKey(identity, name) {
  const statement = await signForRegistrar(identity, { sub: identity.agent || undefined, name });
  return tellRegistrar(identity, '/devices/holder', { statement });
}
