// A client for Aegis clusters, which takes part in decisions and verifies them.

/** @typedef {import('./client.js').Approvers} Approvers */
/** @typedef {import('./base.js').Asked} Asked */
/** @typedef {import('./base.js').Proposal} Proposal */
/** @typedef {import('./base.js').Receipt} Receipt */
/** @typedef {import('./feed.js').DeliveredVerdict} DeliveredVerdict */
/** @typedef {import('./parameters.js').Parameter} Parameter */
/** @typedef {import('./panel.js').PanelDecision} PanelDecision */
/** @typedef {import('./panel.js').Question} Question */
/** @typedef {import('./panel.js').Reply} Reply */
/** @typedef {import('./panel.js').Turn} Turn */
/** @typedef {import('./errors.js').Request} Request */
/** @typedef {import('./verifying.js').Decision} Decision */
/** @typedef {import('./verdicts.js').Expectation} Expectation */
/** @typedef {import('./verdicts.js').Verdict} Verdict */

export { Client } from './client.js';
export { Drafts, SharedState } from './drafts.js';
export {
  AegisError, AlreadyUsed, BadKey, Behind, Erased, Inconclusive, Invalid, Mismatch, NotApproved, OtherDecision, Pending, Refused,
  Restored, Unanswered, Undecided, Unencrypted, Unserved,
} from './errors.js';
export { follow } from './events.js';
export { requiresApproval } from './guard.js';
export { askPanel, giveTruth } from './panel.js';
export { Key } from './signing.js';
export { verify } from './verdicts.js';
