// Runs a function only after its arguments were approved.

import { listed } from './endpoints.js';
import { AlreadyUsed, NotApproved, Refused } from './errors.js';
import { isOwn, keyed } from './requests.js';

const HIDDEN = '(hidden)';
// An approval can be used until this long after the time for answers.
const USABLE_S = 3_600;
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
 * @property {number} [need] all by default
 * @property {number} [withinS] the time that approvers have to answer
 * @property {readonly string[]} [secret] names of arguments, or JSON pointers, whose values approvers do not see; a change needs a new approval
 * @property {readonly string[]} [secretIfPresent] like `secret`, for arguments that a call may lack
 * @property {number} [waitS] after this time, a call throws `Pending`
 * @property {boolean} [acceptFewerNodes] accept that the client has too few endpoints to rule out a second run
 */

/**
 * Returns a function that runs `action` only after its object of arguments was approved. A repeated call finds its open
 * request. With a `name`, such as the id of a tool call, a replay never asks again. If `signal` ends the wait, nothing is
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
  if (!terms.tool) {
    throw new TypeError("give requiresApproval a `tool`, or one function could use another's approval");
  }
  return /** @returns {Promise<Awaited<R>>} */ async (args, context) => {
    // Nobody can change the copy during the wait.
    const copy = args === undefined ? args : copyOf(args);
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
      throw approval.status === 'used' ? new AlreadyUsed(approval) : error;
    }
    context?.signal?.throwIfAborted();
    return await action(copy, context);
  };
}

/**
 * Throws unless JSON holds a value exactly, so that approvers see what the function gets. Undefined members are left out.
 * @param {any} value
 * @returns {any}
 */
function copyOf(value) {
  if (Array.isArray(value)) {
    return Array.from(value, copyOf);
  }
  if (value && [Object.prototype, null].includes(Object.getPrototypeOf(value))) {
    return Object.fromEntries(Object.entries(value).filter(([, it]) => it !== undefined).map(([name, it]) => [name, copyOf(it)]));
  }
  if (typeof value === 'number' ? !(Math.abs(value) <= Number.MAX_SAFE_INTEGER)
    : value !== null && !['string', 'boolean'].includes(typeof value)) {
    throw new TypeError(`JSON cannot hold an argument of the type ${typeof value} exactly; convert it to a string`);
  }
  return value;
}

/**
 * Returns the object or the array that holds a secret, and its key.
 * @param {string} secret
 * @param {any} value
 * @param {boolean} mayBeAbsent
 */
function placeOf(secret, value, mayBeAbsent) {
  const isPointer = secret.startsWith('/') && !Object.hasOwn(value, secret);
  let place;
  for (const step of isPointer ? secret.split('/').slice(1).map((it) => it.replaceAll('~1', '/').replaceAll('~0', '~')) : [secret]) {
    if (value === null || value === HIDDEN) {
      return undefined;
    }
    if (typeof value !== 'object' || (Array.isArray(value) && !/^\d+$/.test(step))) {
      throw new TypeError(`an argument must be an object, since ${secret} is kept from the approvers`);
    }
    if (!Object.hasOwn(value, step)) {
      if (mayBeAbsent) {
        return undefined;
      }
      throw new TypeError(`no argument matches the secret ${secret}, so approvers might see its value; correct the name, or `
        + 'put it under secretIfPresent');
    }
    [place, value] = [{ holder: value, step }, value[step]];
  }
  return place;
}

/**
 * @param {Client} client
 * @param {GuardTerms} terms
 * @param {Members} args
 */
async function describe(client, { tool, secret = [], secretIfPresent = [] }, args) {
  // A number has no members, so approvers would see nothing of it.
  const isLone = ['number', 'boolean'].includes(typeof args);
  const [shown, hidden] = [copyOf(isLone ? { value: args } : { ...args }), /** @type {Members} */ ({})];
  for (const name of new Set([...secret, ...secretIfPresent])) {
    const place = placeOf(name, shown, secretIfPresent.includes(name));
    if (place) {
      hidden[name] = await keyed(client.key, 'secret', [name, place.holder[place.step]]);
      place.holder[place.step] = HIDDEN;
    }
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
async function request(client, { tool, rule = '', of = [], need = of.length && listed(of).length, withinS = 1800 }, action, name) {
  const fingerprint = await keyed(client.key, 'fingerprint', [action, rule, of, need]);
  const lookbackS = name ? Infinity : LOOKBACK_S + withinS;
  const isUnnamed = async (/** @type {Members} */ it) => it.metadata.name.startsWith(`${fingerprint}/`) && isOwn(client.key, it);
  const isRefusal = async (/** @type {Members} */ it) => ['rejected', 'cancelled'].includes(it.status)
    && Date.now() - Date.parse(it.closed_at) < REFUSAL_HOLDS_S * 1000
    && (it.metadata.fingerprint === fingerprint || await isUnnamed(it))
    && (await client.get(`/approvals/${it.proposal_id}`)).refused_by.length > 0;
  const last = await client.newestRequest(name ? (it) => it.metadata.name === name : isUnnamed, lookbackS, name || fingerprint);
  const status = last && !name ? (await client.get(`/approvals/${last.proposal_id}`)).status : '';
  const isNew = name ? !last : !['pending', 'approved'].includes(status);
  const refused = isNew && await client.newestRequest(isRefusal, REFUSAL_HOLDS_S + withinS, fingerprint);
  if (refused) {
    throw new NotApproved(await client.get(`/approvals/${refused.proposal_id}`));
  }
  return client.askApproval(`Call ${tool}`, action, of, need, withinS, {
    rule, lookbackS, fingerprint, usableS: USABLE_S,
    name: name || (isNew ? `${fingerprint}/${last?.proposal_id ?? 'first'}` : last?.metadata.name),
    reason: status === 'used' ? `The same call may have run as ${last?.proposal_id}.` : '',
  });
}
