// Names this browser, and asks it to keep its keys.

import { say } from './messages.js';
import { pause } from './requests.js';

/** @typedef {[string, RegExp][]} Signs names, each with its sign in the user agent; the first match counts */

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
// Firefox asks its user whether a page may keep its data, and the user may never answer.
const PERMISSION_TIMEOUT_MS = 1_500;

/** @param {Signs} signs */
export const recognise = (signs) => signs.find(([, sign]) => sign.test(navigator.userAgent))?.[0];

/** A first name for this device, like "Safari on iPhone". */
export function deviceName() {
  const [browser = say('script-browser'), system] = [BROWSERS, SYSTEMS].map(recognise);
  return system ? say('script-device-name', { browser, system }) : browser;
}

/** Asks the browser never to delete the keys by itself. Returns whether it has promised that. */
export const persistKeys = async () => (
  await Promise.race([navigator.storage?.persist?.().catch(console.error), pause(PERMISSION_TIMEOUT_MS)]) === true
);
