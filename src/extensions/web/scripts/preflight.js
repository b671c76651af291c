// Finds out before joining whether this browser would keep a key.

import { Key } from '../../../../clients/js/signing.js';
import { recognise } from './browser.js';
import { forgetIdentity, readIdentity, saveIdentity } from './keys/identity.js';
import { say } from './messages.js';
import { pause } from './requests.js';

/** @type {import('./browser.js').Signs} */
const APPS = [
  ['Instagram', /Instagram/], ['Facebook', /FBAN|FBAV|FB_IAB/], ['LinkedIn', /LinkedInApp/], ['WeChat', /MicroMessenger/],
  ['LINE', /\bLine\//], ['Snapchat', /Snapchat/], ['TikTok', /musical_ly|Bytedance/],
  [say('script-google-app'), /\bGSA\//],
  [say('script-another-app'), /; wv\)|(iPhone|iPad)(?!.*Safari\/)/],
];
const PROBE = 'probe';
// The storage of some browsers never answers.
const STORAGE_TIMEOUT_MS = 15_000;

/** The app whose built-in browser shows this page, if it tells. A page on the Home Screen of an iPhone is no such app. */
export const surroundingApp = () => (/** @type {any} */ (navigator).standalone ? undefined : recognise(APPS));

/** @param {CryptoKeyPair} pair */
async function storeAndUse(pair) {
  await saveIdentity(/** @type {any} */ ({ pair }), PROBE);
  const stored = await readIdentity(PROBE);
  await forgetIdentity(PROBE);
  return stored && (await Key.fromPair(stored.pair)).sign(PROBE, {});
}

/** Creates, stores, reads and uses a key. Returns the state that says what has failed, or `undefined`. */
export async function keyFault() {
  if (!globalThis.isSecureContext) {
    return 'insecure';
  }
  const key = await Key.generate().catch(console.error);
  if (!key) {
    return 'too-old';
  }
  const signed = await Promise.race([storeAndUse(key.pair).catch(console.error), pause(STORAGE_TIMEOUT_MS)]);
  return signed && navigator.cookieEnabled ? undefined : 'no-storage';
}
