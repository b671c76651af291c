// Runs a function only after its arguments were approved.

import { NotApproved, Refused } from './errors.js';
import { isOwn, keyed } from './requests.js';

// After a refusal, nobody is asked again for this long.
const REFUSAL_HOLDS_S = 3_600;
// The cluster remembers a request's `jti` for a day, so requests are looked for somewhat longer.
const LOOKBACK_S = 26 * 3_600;
// With these codes, an approval can never be used, for example after a restore.
const VOID = ['policy_violation', 'too_late'];

/** @typedef {import('./client.js').Client} Client */
/** @typedef {Record<string, any>} Members */

/**
 * @typedef {object} GuardTerms
 * @property {string} tool the name that approvers see
 * @property {string} [rule] the rule that names the approvers; or else `need` of `of` must approve
 * @property {string | readonly string[]} [of]
 * @property {number} [need]
 * @property {number} [withinS] the time that approvers have to answer
 * @property {readonly string[]} [secret] arguments whose values approvers do not see; a change needs a new approval
 * @property {number} [waitS] after this time, a call throws `Pending`
 * @property {boolean} [acceptFewerNodes] accept that the client has too few endpoints to rule out a second run
 */

/**
 * Returns a function that runs `action` only after its object of arguments was approved. A repeated call finds its open
 * request. With a `name`, such as the id of a tool call, a repeat never asks again. If `signal` ends the wait, nothing is
 * used. The approval covers nothing in the second argument.
 * @template {Members} A
 * @template {{ signal?: AbortSignal, name?: string }} C
 * @template R
 * @param {Client} client
 * @param {GuardTerms} terms
 * @param {(args: A, context: C | undefined) => R} action
 * @returns {(args: A, context?: C) => Promise<Awaited<R>>}
 */
export function requiresApproval(client, terms, action) {
  if (client.missingNodes() && !terms.acceptFewerNodes) {
    throw new RangeError(`give the client ${client.missingNodes()} more nodes, since a dishonest one could let a call run twice; `
      + 'or add acceptFewerNodes: true');
  }
  return /** @returns {Promise<Awaited<R>>} */ async (args, context) => {
    checkJson(args);
    // Nobody can change the copy during the wait.
    const copy = structuredClone(args);
    const asked = await request(client, terms, await describe(client, terms, copy), context?.name);
    await client.waitForApproval(asked, { withinS: terms.waitS, signal: context?.signal });
    try {
      await client.useApproval(asked, { signal: context?.signal });
    } catch (error) {
      if (!(error instanceof Refused)) {
        throw error;
      }
      const approval = await client.get(`/approvals/${asked.id}`);
      if (approval.status === 'approved' && VOID.includes(error.code)) {
        // The next call asks again.
        await client.withdraw(asked);
      }
      throw approval.status === 'used' ? new NotApproved(approval) : error;
    }
    return await action(copy, context);
  };
}

/**
 * Throws unless JSON holds a value exactly, so that approvers see what the function gets.
 * @param {unknown} value
 */
function checkJson(value) {
  if (Array.isArray(value)) {
    [...value].forEach(checkJson);
  } else if (value && Object.getPrototypeOf(value) === Object.prototype) {
    Object.values(value).forEach(checkJson);
  } else if (typeof value === 'number' ? !(Math.abs(value) <= Number.MAX_SAFE_INTEGER)
    : value !== null && !['string', 'boolean'].includes(typeof value)) {
    throw new TypeError(`JSON cannot hold an argument of the type ${typeof value} exactly; convert it to a string`);
  }
}

/**
 * @param {Client} client
 * @param {GuardTerms} terms
 * @param {Members} args
 */
async function describe(client, { tool, secret = [] }, args) {
  const [shown, hidden] = [{ ...args }, /** @type {Members} */ ({})];
  for (const name of secret.filter((it) => Object.hasOwn(args, it))) {
    hidden[name] = await keyed(client.key, 'secret', [name, args[name]]);
    shown[name] = '(hidden)';
  }
  return { tool, arguments: shown, ...(Object.keys(hidden).length && { hidden }) };
}

/**
 * Returns the open request for a call, and asks if there is none.
 * @param {Client} client
 * @param {GuardTerms} terms
 * @param {Members} action
 * @param {string} [name]
 */
async function request(client, { tool, rule = '', of = [], need = 0, withinS = 1800 }, action, name) {
  const ask = (/** @type {Members} */ options) => client.askApproval(`Call ${tool}`, action, of, need, withinS, { rule, ...options });
  if (name) {
    return ask({ name });
  }
  const fingerprint = await keyed(client.key, 'fingerprint', [action, rule, of, need]);
  const lookbackS = LOOKBACK_S + withinS;
  const last = await client.newestRequest((it) => it.metadata.name.startsWith(`${fingerprint}/`) && isOwn(client.key, it), lookbackS);
  if (!last) {
    return ask({ name: `${fingerprint}/first`, lookbackS });
  }
  const approval = await client.get(`/approvals/${last.proposal_id}`);
  const isRecent = Date.now() - Date.parse(last.closed_at ?? last.created_at) < REFUSAL_HOLDS_S * 1000;
  if (approval.status === 'refused' && approval.refused_by.length && isRecent) {
    throw new NotApproved(approval);
  }
  const isOpen = ['pending', 'approved'].includes(approval.status);
  const reason = approval.status === 'used' ? `The same call may have run as ${last.proposal_id}.` : '';
  return ask({ name: isOpen ? last.metadata.name : `${fingerprint}/${last.proposal_id}`, reason, lookbackS });
}
