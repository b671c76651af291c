// The recovery code: 128 random bits on paper, from which a key of its own is derived.

import { Key, utf8 } from '../../../../../clients/js/signing.js';

// Without letters that look like digits.
const DIGITS = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const CODE_BYTES = 16;
const CODE_DIGITS = 26;

/** Returns a new code, like `7KQ2 9XMD 4TVA 0HCE 6RWP N3BS 5G`. */
export function newCode() {
  const bytes = crypto.getRandomValues(new Uint8Array(CODE_BYTES));
  const bits = Array.from(bytes, (byte) => byte.toString(2).padStart(8, '0')).join('').padEnd(CODE_DIGITS * 5, '0');
  const digits = (bits.match(/.{5}/g) ?? []).map((five) => DIGITS[parseInt(five, 2)]);
  return digits.join('').replace(/(.{4})(?=.)/g, '$1 ');
}

/**
 * Returns the key of a code, however it is typed. Returns `undefined` if the code is not complete.
 * @param {string} typed
 */
export async function keyOfCode(typed) {
  // People also paste the whole text that they have saved.
  const [written] = typed.match(/\b(?:[0-9A-Z]{4} ){6}[0-9A-Z]{2}\b/) ?? [typed];
  const digits = written.toUpperCase().replace(/[\s-]/g, '').replace(/O/g, '0').replace(/[IL]/g, '1');
  const values = Array.from(digits, (digit) => DIGITS.indexOf(digit));
  if (values.length !== CODE_DIGITS || values.includes(-1)) {
    return undefined;
  }
  const bits = values.map((value) => value.toString(2).padStart(5, '0')).join('');
  const code = Uint8Array.from({ length: CODE_BYTES }, (_, index) => parseInt(bits.slice(index * 8, index * 8 + 8), 2));
  const secret = await crypto.subtle.importKey('raw', code, 'HKDF', false, ['deriveBits']);
  const derivation = { name: 'HKDF', hash: 'SHA-256', salt: utf8('aegis/code/1'), info: new Uint8Array() };
  return Key.fromSeed(new Uint8Array(await crypto.subtle.deriveBits(derivation, secret, 256)));
}
