// Keys, and the texts that they sign. docs/api.md of Aegis describes the formats.

import { BadKey, Invalid } from './errors.js';

/** @typedef {{ crv: string, kty: string, x: string }} Jwk */

// The bytes between the version and the 32 bytes of the private key in PKCS#8.
const ED25519 = '300506032b657004220420';
// The beginning of PKCS#8 in the form that every implementation accepts.
const HEAD = `302e020100${ED25519}`;
// With the identity as its point R, a signature would be valid for every text.
const IDENTITY = `01${'00'.repeat(31)}`;

/** @param {Uint8Array} data */
export const toHex = (data) => Array.from(data, (byte) => byte.toString(16).padStart(2, '0')).join('');
/** @param {string} text */
export const fromHex = (text) => Uint8Array.from(text.match(/../g) ?? [], (byte) => parseInt(byte, 16));
/** @param {string} text */
export const utf8 = (text) => new TextEncoder().encode(text);
/** @param {Uint8Array} data */
const toBase64 = (data) => btoa(String.fromCharCode(...data));
/** @param {string} text */
export const fromBase64 = (text) => Uint8Array.from(atob(text), (character) => character.charCodeAt(0));

/**
 * Returns canonical JSON: names are sorted, and there is no white space. Fails for values that JSON cannot represent.
 * @param {any} given
 * @returns {string}
 */
export function canonical(given) {
  // A date, for example, determines its own JSON form.
  const value = typeof given?.toJSON === 'function' ? given.toJSON() : given;
  const kind = Object.prototype.toString.call(value).slice(8, -1);
  if (kind === 'Array') {
    return `[${Array.from(value, (part) => canonical(part)).join()}]`;
  }
  if (['Null', 'Boolean', 'String'].includes(kind) || Number.isFinite(value) || /** @type {any} */ (JSON).isRawJSON?.(value)) {
    return JSON.stringify(value);
  }
  if (kind !== 'Object') {
    throw new TypeError(`${kind === 'Number' ? value : kind} cannot be signed, since JSON cannot represent it`);
  }
  const names = Object.keys(value).filter((name) => value[name] !== undefined).sort(byUtf8);
  return `{${names.map((name) => `${JSON.stringify(name)}:${canonical(value[name])}`).join()}}`;
}

/**
 * Compares names by their UTF-8 bytes. JavaScript's own order differs for emoji.
 * @param {string} a
 * @param {string} b
 */
const byUtf8 = (a, b) => (toHex(utf8(a)) < toHex(utf8(b)) ? -1 : 1);

/**
 * @param {string | Uint8Array<ArrayBuffer>} data
 * @returns {Promise<string>}
 */
export async function sha256(data) {
  const bytes = typeof data === 'string' ? utf8(data) : data;
  return toHex(new Uint8Array(await crypto.subtle.digest('SHA-256', bytes)));
}

/** @param {Uint8Array} data */
export const toBase64url = (data) => toBase64(data).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
/** @param {string} text */
export const fromBase64url = (text) => fromBase64(text.replaceAll('-', '+').replaceAll('_', '/'));

/**
 * Returns the id of a key (RFC 7638).
 * @param {Jwk} jwk
 */
export async function thumbprint({ crv, kty, x }) {
  return toBase64url(fromHex(await sha256(canonical({ crv, kty, x }))));
}

/** A private key. `jwk` is its public key, and `kid` the id of the key. */
export class Key {
  /**
   * Use `generate`, `fromPem` or `fromPair`.
   * @param {CryptoKeyPair} pair
   * @param {Jwk} jwk
   * @param {string} kid
   */
  constructor(pair, jwk, kid) {
    this.pair = pair;
    this.jwk = jwk;
    this.kid = kid;
  }

  /** Creates a key that never leaves the browser. Store `key.pair` in IndexedDB to keep it. */
  static async generate() {
    const pair = await crypto.subtle.generateKey('Ed25519', false, ['sign', 'verify']);
    return Key.fromPair(/** @type {CryptoKeyPair} */ (pair));
  }

  /**
   * Reads the text of a file that `aegis keygen` or `openssl genpkey -algorithm ed25519` has written.
   * @param {string} text
   */
  static async fromPem(text) {
    const [, label, data = ''] = text.match(/-----BEGIN ([A-Z0-9 ]+)-----([A-Za-z0-9+/=\s]+)-----END/) ?? [];
    if (!label) {
      throw new BadKey('this is not PEM; pass the text of the file, not its name');
    }
    const hex = toHex(fromBase64(data));
    if (label !== 'PRIVATE KEY' || hex.slice(10, 32) !== ED25519) {
      throw new BadKey(`this ${label} is not a private Ed25519 key in PKCS#8 format; \`aegis keygen\` creates one`);
    }
    return Key.fromSeed(fromHex(hex.slice(32, 96)));
  }

  /**
   * Creates a key from 32 secret bytes.
   * @param {Uint8Array} seed
   */
  static async fromSeed(seed) {
    const plain = fromHex(HEAD + toHex(seed));
    // The public key can be read only from an exportable private key.
    const open = await crypto.subtle.importKey('pkcs8', plain, 'Ed25519', true, ['sign']);
    const { crv, kty, x } = await crypto.subtle.exportKey('jwk', open);
    const privateKey = await crypto.subtle.importKey('pkcs8', plain, 'Ed25519', false, ['sign']);
    const publicKey = await crypto.subtle.importKey('jwk', { crv, kty, x }, 'Ed25519', true, ['verify']);
    return Key.fromPair({ privateKey, publicKey });
  }

  /** @param {CryptoKeyPair} pair */
  static async fromPair(pair) {
    const { crv = '', kty = '', x = '' } = await crypto.subtle.exportKey('jwk', pair.publicKey);
    return new Key(pair, { crv, kty, x }, await thumbprint({ crv, kty, x }));
  }

  /**
   * Returns a compact JWS of a type like `aegis-vote+jws`.
   * @param {string} typ
   * @param {Record<string, any>} claims
   */
  async sign(typ, claims) {
    const header = { alg: 'EdDSA', typ, kid: this.kid };
    const signed = [header, claims].map((part) => toBase64url(utf8(canonical(part)))).join('.');
    const signature = await crypto.subtle.sign('Ed25519', this.pair.privateKey, utf8(signed));
    return `${signed}.${toBase64url(new Uint8Array(signature))}`;
  }
}

/**
 * Returns whether a key is the canonical encoding of a point of prime order. Libraries accept other keys, and disagree
 * about their signatures.
 * @param {Uint8Array} key
 */
function hasPrimeOrder(key) {
  const p = 2n ** 255n - 19n;
  const y = key.reduceRight((high, byte) => high * 256n + BigInt(byte), 0n) % 2n ** 255n;
  // Montgomery's ladder multiplies the point by the order. The product is the identity if z is 0.
  let [x, z, nextX, nextZ] = [1n, 0n, 1n + y, 1n - y];
  for (const bit of (2n ** 252n + 27742317777372353535851937790883648493n).toString(2)) {
    const [one, other] = [(nextX - nextZ) * (x + z), (nextX + nextZ) * (x - z)];
    const [sumX, sumZ] = [(1n - y) * (one + other) ** 2n % p, (1n + y) * (one - other) ** 2n % p];
    const [a, b] = bit === '1' ? [(nextX + nextZ) ** 2n, (nextX - nextZ) ** 2n] : [(x + z) ** 2n, (x - z) ** 2n];
    const [twiceX, twiceZ] = [a * b % p, (a - b) * (a + 121665n * (a - b)) % p];
    [x, z, nextX, nextZ] = bit === '1' ? [sumX, sumZ, twiceX, twiceZ] : [twiceX, twiceZ, sumX, sumZ];
  }
  return y > 1n && y < p - 1n && z === 0n;
}

/**
 * Checks a signature with a public key.
 * @param {Jwk} jwk
 * @param {Uint8Array<ArrayBuffer>} signature
 * @param {Uint8Array<ArrayBuffer>} signed
 */
export async function check({ crv, kty, x }, signature, signed) {
  const key = await crypto.subtle.importKey('jwk', { crv, kty, x }, 'Ed25519', false, ['verify']);
  const holds = await crypto.subtle.verify('Ed25519', key, signature, signed);
  if (!holds || toHex(signature).startsWith(IDENTITY) || !hasPrimeOrder(fromBase64url(x))) {
    throw new Invalid(`a signature by the key ${await thumbprint({ crv, kty, x })} is invalid`);
  }
}

/**
 * Returns the header and the claims of a compact JWS, without checking its signature.
 * @param {string} jws
 * @returns {Record<string, any>[]}
 */
export const readUnverified = (jws) => (
  jws.split('.').slice(0, 2).map((part) => JSON.parse(new TextDecoder().decode(fromBase64url(part))))
);

/**
 * Returns the claims of a compact JWS, after checking its type and its signature.
 * @param {string} jws
 * @param {string} typ
 * @param {Jwk} jwk
 * @returns {Promise<Record<string, any>>}
 */
export async function readSigned(jws, typ, jwk) {
  const [header = {}, claims = {}] = readUnverified(jws);
  if (header.typ !== typ) {
    throw new Invalid(`a signed text does not have the type ${typ}`);
  }
  const end = jws.lastIndexOf('.');
  await check(jwk, fromBase64url(jws.slice(end + 1)), utf8(jws.slice(0, end)));
  return claims;
}

/**
 * Encodes a number of a hashed record, in hexadecimal digits.
 * @param {number | boolean | bigint | string} value
 */
export const hashedNumber = (value) => BigInt(value).toString(16).padStart(16, '0');
/**
 * Encodes a text of a hashed record, in hexadecimal digits.
 * @param {string} value
 */
export const hashedText = (value) => hashedNumber(utf8(value).length) + toHex(utf8(value));

/**
 * Encodes a byte of a hashed record, in hexadecimal digits.
 * @param {number} value
 */
export const hashedByte = (value) => value.toString(16).padStart(2, '0');

/**
 * Returns the voting digest, which every ballot on this text and these terms contains.
 * @param {string} document
 * @param {Record<string, any>} terms
 */
export async function votingDigest(document, terms) {
  const [number, text] = [hashedNumber, hashedText];
  const parts = [
    text('aegis/voting/1'), await sha256(document),
    ...[terms.policy, terms.method, terms.threshold, terms.power].map(text),
    ...[terms.max_rounds, terms.critical, terms.options.length].map(number),
    ...terms.options.map((/** @type {{ id: string, cost: number }} */ option) => text(option.id) + number(option.cost)),
    number(terms.budget), terms.electorate_root, number(terms.deadline_ms),
  ];
  const digest = await sha256(fromHex(parts.join('')));
  return terms.joint_key ? sha256(fromHex(text('aegis/voting/2') + digest + terms.joint_key)) : digest;
}
