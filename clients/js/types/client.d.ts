import { BaseClient } from './base.js';
export type Asked = import('./base.js').Asked;
export type Members = import('./base.js').Members;
export type Proposal = import('./base.js').Proposal;
export type Parameter = import('./parameters.js').Parameter;
export type SpaceOptions = {
    space?: string;
    signal?: AbortSignal;
};
export type Approvers = string[] & {
    isProved: boolean;
};
/** @typedef {import('./base.js').Asked} Asked */
/** @typedef {import('./base.js').Members} Members */
/** @typedef {import('./base.js').Proposal} Proposal */
/** @typedef {import('./parameters.js').Parameter} Parameter */
/**
 * `space` is an id: by default that in the agent's id, or else `default`. `signal` ends a wait.
 * @typedef {{ space?: string, signal?: AbortSignal }} SpaceOptions
 */
/**
 * The agents who have approved. If `isProved` is false, that is only the word of a node.
 * @typedef {string[] & { isProved: boolean }} Approvers
 */
/**
 * An agent of a cluster.
 *
 * `endpoints` are nodes like `http://127.0.0.1:8003`, as an array or separated by commas. `genesis` is the text of
 * the cluster's genesis document, from somebody you trust. It is needed to verify decisions, and prevents signatures
 * for another cluster. `timeoutS` is the time in which one of the nodes must answer; with 0 each node is asked once.
 * With `acceptUncertified`, the nodes of a cluster without a committee are believed. `fetch` replaces the function that
 * sends requests. `foundings` are the texts of the files with which administrators have appointed committees, from the
 * same source as `genesis`.
 */
export declare class Client extends BaseClient {
    #private;
    /**
     * @param {string | readonly string[]} endpoints
     * @param {string} [agent]
     * @param {import('./signing.js').Key} [key]
     * @param {import('./base.js').Options & { foundings?: readonly string[] }} [options]
     */
    constructor(endpoints: string | readonly string[], agent?: string, key?: import('./signing.js').Key, options?: import('./base.js').Options & {
        foundings?: readonly string[];
    });
    /**
     * Waits until a proposal has ended for good, and verifies its verdict. With `content`, it returns only for the
     * expected yes.
     * @param {string} proposal
     * @param {number} withinS
     * @param {import('./verdicts.js').Expectation & { signal?: AbortSignal }} [options]
     * @returns {Promise<import('./verdicts.js').Verdict>}
     */
    verdict(proposal: string, withinS: number, { signal, ...expected }?: import('./verdicts.js').Expectation & {
        signal?: AbortSignal;
    }): Promise<import('./verdicts.js').Verdict>;
    /**
     * Verifies and returns each verdict after `cursor`, in order and without an end. It waits while no node answers. Act only
     * on those that are `carried`, and then save their `cursor`.
     *
     * It throws `Restored` if a restore has lost delivered verdicts, and `Erased` at a verdict without a document, unless you
     * set `allowErased`.
     * @param {string} [cursor]
     * @param {SpaceOptions & { allowErased?: boolean }} [options]
     * @returns {AsyncGenerator<import('./feed.js').DeliveredVerdict, void, void>}
     */
    verdicts(cursor?: string, { space, signal, allowErased }?: SpaceOptions & {
        allowErased?: boolean;
    }): AsyncGenerator<import('./feed.js').DeliveredVerdict, void, void>;
    /**
     * Reads a parameter, and verifies that a vote has set it. It waits for the proof for `timeoutS`.
     *
     * The proof does not show that the version is the newest, but this client never goes back to an earlier one.
     * @param {string} name
     * @param {SpaceOptions} [options]
     * @returns {Promise<Parameter>}
     */
    parameter(name: string, options?: SpaceOptions): Promise<Parameter>;
    /**
     * Like `parameter`, and then returns later versions without an end. It can skip some. It waits while the parameter was
     * never set, and while no node answers.
     * @param {string} name
     * @param {SpaceOptions} [options]
     * @returns {AsyncGenerator<Parameter, void, void>}
     */
    watchParameter(name: string, options?: SpaceOptions): AsyncGenerator<Parameter, void, void>;
    /**
     * Lists the parameters by name. It is one node's word.
     * @param {{ space?: string }} [options]
     */
    parameters({ space }?: {
        space?: string;
    }): AsyncGenerator<import("./base.js").Members, any, any>;
    /**
     * Lists all versions of a parameter, oldest first. It is one node's word.
     * @param {string} name
     * @param {{ space?: string }} [options]
     */
    parameterHistory(name: string, { space }?: {
        space?: string;
    }): AsyncGenerator<import("./base.js").Members, any, any>;
    /**
     * Opens a vote on new values in the agent's space, and returns its id. `null` deletes a parameter.
     *
     * The values are set together, and only if each parameter still has its version in `ifVersions`, by default the present
     * one. One that was never set has version 0. With `overwrite`, there are no such defaults, and the values also replace
     * those of later proposals.
     * @param {Members} values
     * @param {{ ifVersions?: Record<string, number>, overwrite?: boolean, title?: string, description?: string, periodS?: number }} [options]
     * @returns {Promise<string>}
     */
    proposeParameters(values: Members, { ifVersions, overwrite, title, description, periodS }?: {
        ifVersions?: Record<string, number>;
        overwrite?: boolean;
        title?: string;
        description?: string;
        periodS?: number;
    }): Promise<string>;
    /**
     * @param {string} path
     * @param {string} [only]
     * @protected
     */
    protected _read(path: string, only?: string): Promise<string>;
    /** @protected */
    protected _founded(): Promise<import("./verifying.js").Founded[]>;
    /** @protected */
    protected _knowsCommittee(): boolean;
    /**
     * Asks people or agents to approve exactly this action, for a single use.
     *
     * With a `rule`, leave `of` empty and `need` 0: the rule determines who approves, and its tiers how many.
     *
     * All calls with the same `name` return the same request, also after a crash. It is looked for among this agent's
     * requests of the last `lookbackS` seconds. The same name with another action throws a `RangeError`.
     * Several names can share a `fingerprint`. With `usableS`, the approval expires so long after `withinS`.
     * @param {string} title
     * @param {Members} action
     * @param {string | readonly string[]} [of]
     * @param {number} [need]
     * @param {number} [withinS]
     * @param {{ reason?: string, rule?: string, name?: string, lookbackS?: number, usableS?: number, fingerprint?: string }} [options]
     * @returns {Promise<Asked>}
     */
    askApproval(title: string, action: Members, of?: string | readonly string[], need?: number, withinS?: number, { reason, rule, name, lookbackS, usableS, fingerprint, }?: {
        reason?: string;
        rule?: string;
        name?: string;
        lookbackS?: number;
        usableS?: number;
        fingerprint?: string;
    }): Promise<Asked>;
    /**
     * Returns the proposal of this agent's newest request for approval that has a name and fits. It is one node's word.
     * @param {(proposal: Members) => boolean | Promise<boolean>} fits
     * @param {number} lookbackS
     * @param {string} [name] lets the node search for this name or fingerprint
     * @returns {Promise<Members | undefined>}
     */
    newestRequest(fits: (proposal: Members) => boolean | Promise<boolean>, lookbackS: number, name?: string): Promise<Members | undefined>;
    /**
     * Waits for an approval, verifies it, uses it up, and returns the agents who have approved. Begin only after that.
     * If `signal` ends the wait, nothing is used.
     *
     * Every error means no. This includes `Unanswered`: the approval may be used up, so ask again.
     * @param {Asked} asked
     * @param {{ signal?: AbortSignal }} [options]
     * @returns {Promise<Approvers>}
     */
    awaitApproval(asked: Asked, { signal }?: {
        signal?: AbortSignal;
    }): Promise<Approvers>;
    /**
     * Waits until a node shows an approval as given, and uses nothing. Throws `Pending` after `withinS`.
     * @param {Asked} asked
     * @param {{ withinS?: number, signal?: AbortSignal }} [options]
     * @returns {Promise<void>}
     */
    waitForApproval(asked: Asked, { withinS, signal }?: {
        withinS?: number;
        signal?: AbortSignal;
    }): Promise<void>;
    /**
     * Verifies an approval that was given, uses it up, and returns the agents who have approved.
     * @param {Asked} asked
     * @param {{ signal?: AbortSignal }} [options]
     * @returns {Promise<Approvers>}
     */
    useApproval(asked: Asked, { signal }?: {
        signal?: AbortSignal;
    }): Promise<Approvers>;
    /** Returns how many more endpoints the client needs, so that an honest node confirms the use of an approval. */
    missingNodes(): number;
    /**
     * Withdraws a request, so that nobody needs to answer it and nobody can use it.
     * @param {Asked} asked
     */
    withdraw({ id }: Asked): Promise<void>;
    /**
     * Approves a request that was read. `refuse` takes the approval back, as long as too few people have approved.
     * @param {Proposal} approval
     * @param {{ reason?: string }} [options]
     */
    approve(approval: Proposal, { reason }?: {
        reason?: string;
    }): Promise<string>;
    /**
     * Refuses a request that was read. A refusal is final.
     * @param {Proposal} approval
     * @param {{ reason?: string }} [options]
     */
    refuse(approval: Proposal, { reason }?: {
        reason?: string;
    }): Promise<string>;
    /**
     * Asks the people of a signer to approve a threshold signature. `request` names the signer's kind, like
     * `{ ssh: {...} }`.
     *
     * They have `withinS` to answer: by default a day, or as the policy of the signer's category says. The claim
     * `run_sha256` of a JWT is the digest of `runSecret`.
     * @param {string} signer
     * @param {string} title
     * @param {Members} request
     * @param {{ withinS?: number, reason?: string, runSecret?: string }} [options]
     * @returns {Promise<Asked>}
     */
    askSigner(signer: string, title: string, request: Members, { withinS, reason, runSecret }?: {
        withinS?: number;
        reason?: string;
        runSecret?: string;
    }): Promise<Asked>;
    /**
     * Waits for the decision on a request to a signer, has the committee sign, and returns the text for the other
     * program. That program verifies it. A further call returns the same text.
     *
     * With the signer `decisions`, returns the certified statement of any proposal as a JWT.
     * @param {string} proposal
     * @param {number} withinS
     * @param {{ signer?: string }} [options]
     * @returns {Promise<string>}
     */
    awaitSignature(proposal: string, withinS: number, { signer }?: {
        signer?: string;
    }): Promise<string>;
}
