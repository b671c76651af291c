// Gives a browser that has used a recovery code a key of its own, so that each device can be revoked alone.

import { Key } from '../../../../../clients/js/signing.js';
import { deviceName } from '../browser.js';
import { askAboutKey, deviceStatement, registration, tellRegistrar } from './devices.js';
import { signIn } from './pass.js';
import { updateIdentity } from '../members/people.js';
import { askNode } from '../requests.js';

/** @typedef {import('./identity.js').Identity} Identity */

/**
 * Returns whether the browser has its own key now. Otherwise the key of the code stays, so that its member is not locked out.
 * @param {Identity} identity has the key of a code
 */
export async function replaceCodeKey(identity) {
  // The key is saved first, and is used again if an earlier attempt got no clear answer.
  const own = { ...identity, pair: identity.ownPair ?? (await Key.generate()).pair };
  await updateIdentity(identity.agent, { ownPair: own.pair });
  try {
    const { type, weight } = await (await askNode(`/read/agents/${encodeURIComponent(identity.agent)}`)).json();
    const proof = await registration(await Key.fromPair(own.pair), { ...own, type }, weight);
    await tellRegistrar(identity, '/devices', { statement: await deviceStatement({ ...identity, type }, 'add'), proof });
    await askAboutKey(own, deviceName());
    if (await signIn(own)) {
      return false;
    }
  } catch (error) {
    console.error(error);
    if (/** @type {any} */ (error).code === 'request_refused') await updateIdentity(identity.agent, { ownPair: undefined });
    return false;
  }
  await updateIdentity(identity.agent, { pair: own.pair, ownPair: undefined, since: Date.now() });
  return true;
}

/** @type {(identity: Identity, devices: import('./devices.js').Device[]) => Promise<boolean>} */
export async function replaceKeyIfCode(identity, devices) {
  const { kid } = await Key.fromPair(identity.pair);
  return devices.some((device) => device.is_code && device.kid === kid) && replaceCodeKey(identity);
}
