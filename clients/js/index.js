// A client for Aegis clusters, which takes part in decisions and verifies them.

/** @typedef {import('./client.js').Asked} Asked */
/** @typedef {import('./client.js').Proposal} Proposal */
/** @typedef {import('./client.js').Receipt} Receipt */
/** @typedef {import('./errors.js').Request} Request */
/** @typedef {import('./verifying.js').Decision} Decision */

export { Client } from './client.js';
export { Drafts, SharedState } from './drafts.js';
export {
  AegisError, BadKey, Inconclusive, Invalid, Mismatch, NotApproved, Refused, Unanswered, Undecided, Unserved,
} from './errors.js';
export { follow } from './events.js';
export { Key } from './signing.js';
export { verify } from './verifying.js';
