export type Key = import('./signing.js').Key;
export type Members = Record<string, any>;
/** @typedef {import('./signing.js').Key} Key */
/** @typedef {Record<string, any>} Members */
/**
 * Returns a digest that only the holder of the key can compute: Ed25519 gives the same signature each time.
 * @param {Key | undefined} key
 * @param {string} purpose
 * @param {unknown} value
 */
export declare function keyed(key: Key | undefined, purpose: string, value: unknown): Promise<string>;
/**
 * Returns the `run_sha256` of a named request. A model that uses the key through `aegis mcp` cannot compute it.
 * @param {Key | undefined} key
 * @param {Members} request
 */
export declare const runOf: (key: Key | undefined, { metadata, title, description }: Members) => Promise<string>;
/**
 * @param {Key | undefined} key
 * @param {Members} request
 */
export declare const isOwn: (key: Key | undefined, request: Members) => Promise<boolean>;
/**
 * Returns whether a document that a node has sent asks for the wanted action, and asks the wanted approvers.
 * @param {Members} found
 * @param {Members} wanted
 */
export declare function isRequestFor(found: Members, wanted: Members): boolean;
