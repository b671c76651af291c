// Recognizes a request for approval that was made earlier under a name.

import { canonical, sha256 } from './signing.js';

/** @typedef {import('./signing.js').Key} Key */
/** @typedef {Record<string, any>} Members */

/**
 * Returns a digest that only the holder of the key can compute: Ed25519 gives the same signature each time.
 * @param {Key | undefined} key
 * @param {string} purpose
 * @param {unknown} value
 */
export async function keyed(key, purpose, value) {
  if (!key) {
    throw new TypeError("to ask for approvals, the client needs an agent's id and key");
  }
  return sha256(await key.sign('aegis-guard+jws', { [purpose]: await sha256(canonical(value)) }));
}

/**
 * Returns the `run_sha256` of a named request. A model that uses the key through `aegis mcp` cannot compute it.
 * @param {Key | undefined} key
 * @param {Members} request
 */
export const runOf = (key, { metadata, title, description }) => keyed(key, 'run', [metadata.name, title, description]);

/**
 * @param {Key | undefined} key
 * @param {Members} request
 */
export const isOwn = async (key, request) => request.content.run_sha256 === await runOf(key, request);

/**
 * Returns whether a document that a node has sent asks for the wanted action, and asks the wanted approvers.
 * @param {Members} found
 * @param {Members} wanted
 */
export function isRequestFor(found, wanted) {
  // The cluster compares a request with its rule, whose approvers can change.
  const parts = (/** @type {Members} */ { type, metadata, content, electorate }) => canonical(
    [type, metadata?.name ?? null, content.requester, content.action, metadata?.aegis?.rule?.name ?? electorate],
  );
  const share = (/** @type {Members} */ { quorum }) => `${quorum}`.split('/').map(Number).reduce((part, whole) => part / whole);
  return parts(found) === parts(wanted) && (Boolean(wanted.metadata.aegis?.rule) || share(found) >= share(wanted));
}
