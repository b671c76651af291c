export type Jwk = {
    crv: string;
    kty: string;
    x: string;
};
/** @param {Uint8Array} data */
export declare const toHex: (data: Uint8Array) => string;
/** @param {string} text */
export declare const fromHex: (text: string) => Uint8Array<ArrayBuffer>;
/** @param {string} text */
export declare const utf8: (text: string) => Uint8Array<ArrayBuffer>;
/** @param {string} text */
export declare const fromBase64: (text: string) => Uint8Array<ArrayBuffer>;
/**
 * Returns canonical JSON: names are sorted, and there is no white space. Fails for values that JSON cannot represent.
 * @param {any} given
 * @returns {string}
 */
export declare function canonical(given: any): string;
/**
 * @param {string | Uint8Array<ArrayBuffer>} data
 * @returns {Promise<string>}
 */
export declare function sha256(data: string | Uint8Array<ArrayBuffer>): Promise<string>;
/** @param {Uint8Array} data */
export declare const toBase64url: (data: Uint8Array) => string;
/** @param {string} text */
export declare const fromBase64url: (text: string) => Uint8Array<ArrayBuffer>;
/**
 * Returns the id of a key (RFC 7638).
 * @param {Jwk} jwk
 */
export declare function thumbprint({ crv, kty, x }: Jwk): Promise<string>;
/** A private key. `jwk` is its public key, and `kid` the id of the key. */
export declare class Key {
    pair: CryptoKeyPair;
    jwk: Jwk;
    kid: string;
    /**
     * Use `generate`, `fromPem` or `fromPair`.
     * @param {CryptoKeyPair} pair
     * @param {Jwk} jwk
     * @param {string} kid
     */
    constructor(pair: CryptoKeyPair, jwk: Jwk, kid: string);
    /** Creates a key that never leaves the browser. Store `key.pair` in IndexedDB to keep it. */
    static generate(): Promise<Key>;
    /**
     * Reads the text of a file that `aegis keygen` or `openssl genpkey -algorithm ed25519` has written.
     * @param {string} text
     */
    static fromPem(text: string): Promise<Key>;
    /**
     * Creates a key from 32 secret bytes.
     * @param {Uint8Array} seed
     */
    static fromSeed(seed: Uint8Array): Promise<Key>;
    /** @param {CryptoKeyPair} pair */
    static fromPair(pair: CryptoKeyPair): Promise<Key>;
    /**
     * Returns a compact JWS of a type like `aegis-vote+jws`.
     * @param {string} typ
     * @param {Record<string, any>} claims
     */
    sign(typ: string, claims: Record<string, any>): Promise<string>;
}
/**
 * Checks a signature with a public key.
 * @param {Jwk} jwk
 * @param {Uint8Array<ArrayBuffer>} signature
 * @param {Uint8Array<ArrayBuffer>} signed
 */
export declare function check({ crv, kty, x }: Jwk, signature: Uint8Array<ArrayBuffer>, signed: Uint8Array<ArrayBuffer>): Promise<void>;
/**
 * Returns the header and the claims of a compact JWS, without checking its signature.
 * @param {string} jws
 * @returns {Record<string, any>[]}
 */
export declare const readUnverified: (jws: string) => Record<string, any>[];
/**
 * Returns the claims of a compact JWS, after checking its type and its signature.
 * @param {string} jws
 * @param {string} typ
 * @param {Jwk} jwk
 * @returns {Promise<Record<string, any>>}
 */
export declare function readSigned(jws: string, typ: string, jwk: Jwk): Promise<Record<string, any>>;
/**
 * Encodes a number of a hashed record, in hexadecimal digits.
 * @param {number | boolean | bigint | string} value
 */
export declare const hashedNumber: (value: number | boolean | bigint | string) => string;
/**
 * Encodes a text of a hashed record, in hexadecimal digits.
 * @param {string} value
 */
export declare const hashedText: (value: string) => string;
/**
 * Encodes a byte of a hashed record, in hexadecimal digits.
 * @param {number} value
 */
export declare const hashedByte: (value: number) => string;
/**
 * Returns the voting digest, which every ballot on this text and these terms contains.
 * @param {string} document
 * @param {Record<string, any>} terms
 */
export declare function votingDigest(document: string, terms: Record<string, any>): Promise<string>;
