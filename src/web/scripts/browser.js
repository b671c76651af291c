// Finds out which browser this is, and whether it can keep a key.

import { Key } from '../../../clients/js/signing.js';
import { forgetIdentity, readIdentity, saveIdentity } from './identity.js';
import { pause } from './reading.js';

/** @typedef {[string, RegExp][]} Signs names, each with its sign in the user agent; the first match counts */

/** @type {Signs} */
const APPS = [
  ['Instagram', /Instagram/], ['Facebook', /FBAN|FBAV|FB_IAB/], ['LinkedIn', /LinkedInApp/], ['WeChat', /MicroMessenger/],
  ['LINE', /\bLine\//], ['Snapchat', /Snapchat/], ['TikTok', /musical_ly|Bytedance/], ['the Google app', /\bGSA\//],
  ['another app', /; wv\)|(iPhone|iPad)(?!.*Safari\/)/],
];
/** @type {Signs} */
const BROWSERS = [
  ['Edge', /Edg(A|iOS)?\//], ['Opera', /OPR\//], ['Samsung Internet', /SamsungBrowser/], ['Firefox', /Firefox|FxiOS/],
  ['Chrome', /Chrome|CriOS/], ['Safari', /Safari/],
];
/** @type {Signs} */
const SYSTEMS = [
  ['iPhone', /iPhone/], ['iPad', /iPad/], ['Android', /Android/], ['Windows', /Windows/], ['Mac', /Macintosh/],
  ['Chromebook', /CrOS/], ['Linux', /Linux/],
];
const PROBE = 'probe';
// The storage of some browsers never answers.
const STORAGE_TIMEOUT_MS = 15_000;
// Firefox asks its user whether a page may keep its data, and the user may never answer.
const PERMISSION_TIMEOUT_MS = 1_500;

/** @param {Signs} signs */
const recognise = (signs) => signs.find(([, sign]) => sign.test(navigator.userAgent))?.[0];

/** The app whose built-in browser shows this page, if it tells. A page on the Home Screen of an iPhone is no such app. */
export const surroundingApp = () => (/** @type {any} */ (navigator).standalone ? undefined : recognise(APPS));

/** A first name for this device, like "Safari on iPhone". */
export const deviceName = () => [recognise(BROWSERS) ?? 'Browser', recognise(SYSTEMS)].filter(Boolean).join(' on ');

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

/** Asks the browser never to delete the keys by itself. Returns whether it has promised that. */
export const persistKeys = async () => (
  await Promise.race([navigator.storage?.persist?.().catch(console.error), pause(PERMISSION_TIMEOUT_MS)]) === true
);
