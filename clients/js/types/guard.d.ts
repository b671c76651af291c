export type Client = import('./client.js').Client;
export type Members = Record<string, any>;
export type GuardTerms = {
    /**
     * the name that approvers see
     */
    tool: string;
    /**
     * the rule that names the approvers; or else `need` of `of` must approve
     */
    rule?: string;
    of?: string | readonly string[];
    /**
     * all by default
     */
    need?: number;
    /**
     * the time that approvers have to answer
     */
    withinS?: number;
    /**
     * names of arguments, or JSON pointers, whose values approvers do not see; a change needs a new approval
     */
    secret?: readonly string[];
    /**
     * like `secret`, for arguments that a call may lack
     */
    secretIfPresent?: readonly string[];
    /**
     * after this time, a call throws `Pending`
     */
    waitS?: number;
    /**
     * accept that the client has too few endpoints to rule out a second run
     */
    acceptFewerNodes?: boolean;
};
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
export declare function requiresApproval<A extends Members, C extends {
    signal?: AbortSignal;
    name?: string;
}, R>(client: Client, terms: GuardTerms, action: (args: A, context: C | undefined) => R): (args: A, context?: C) => Promise<Awaited<R>>;
