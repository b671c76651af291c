import { Credential } from './credentials.js';
export declare const NO_COMMITTEE: string;
export type Members = Record<string, any>;
export type Request = import('./errors.js').Request;
export type Key = import('./signing.js').Key;
export type Decision = import('./verifying.js').Decision;
export type Answer = string | (string | string[])[] | Record<string, number>;
export type Proposal = {
    id: string;
    document: Members;
    terms: Members;
    ballot: Members;
    salts?: boolean;
    reasonChars?: {
        min: number;
        min_if_sure: number;
    };
};
export type Receipt = {
    id: string;
    code: string;
    note: string;
};
export type Asked = {
    id: string;
    document: string;
};
export type Counting = {
    seats?: number;
    choose?: number;
    complete?: boolean;
    tie?: 'by_id' | 'undecided';
    threshold?: string | number;
    /**
     * the share of a vote against that each missing vote counts as, like `'1/10'`
     */
    absent?: string | number;
    /**
     * approves the proposal as soon as it has been passing for so many seconds
     */
    holdS?: number;
};
/** @typedef {Record<string, any>} Members */
/** @typedef {import('./errors.js').Request} Request */
/** @typedef {import('./signing.js').Key} Key */
/** @typedef {import('./verifying.js').Decision} Decision */
/** @typedef {string | (string | string[])[] | Record<string, number>} Answer */
/**
 * A proposal or an approval that was read. A vote applies to exactly this text and these terms.
 * @typedef {{ id: string, document: Members, terms: Members, ballot: Members, salts?: boolean,
 *   reasonChars?: { min: number, min_if_sure: number } }} Proposal
 */
/**
 * The id of a secret vote, and the code of its encrypted ballot, which the API lists with the vote.
 * @typedef {{ id: string, code: string, note: string }} Receipt
 */
/**
 * A request for approval, with the exact text that is to be approved.
 * @typedef {{ id: string, document: string }} Asked
 */
/**
 * `seats` options are elected, and a ballot can approve at most `choose`. `complete` spends what equal shares leave of
 * a budget. A tie decides nothing, unless `tie` is `by_id`. `threshold`, like `'4/5'`, raises the share that `for`
 * must reach.
 * @typedef {object} Counting
 * @property {number} [seats]
 * @property {number} [choose]
 * @property {boolean} [complete]
 * @property {'by_id' | 'undecided'} [tie]
 * @property {string | number} [threshold]
 * @property {string | number} [absent] the share of a vote against that each missing vote counts as, like `'1/10'`
 * @property {number} [holdS] approves the proposal as soon as it has been passing for so many seconds
 */
export declare const now: () => number;
/** @param {number} seconds */
export declare const sleep: (seconds: number) => Promise<any>;
/**
 * Rejects as soon as the signal is aborted. Only for steps that change nothing.
 * @template T
 * @param {Promise<T>} step
 * @param {AbortSignal} [signal]
 * @returns {Promise<T>}
 */
export declare const unlessAborted: <T>(step: Promise<T>, signal?: AbortSignal) => Promise<T>;
export type Options = {
    genesis?: string;
    token?: string;
    timeoutS?: number;
    acceptUncertified?: boolean;
    plainHttp?: string | readonly string[];
    fetch?: (url: string, options: RequestInit) => Promise<Response>;
};
/**
 * @typedef {{
 *   genesis?: string, token?: string, timeoutS?: number, acceptUncertified?: boolean, plainHttp?: string | readonly string[],
 *   fetch?: (url: string, options: RequestInit) => Promise<Response>,
 * }} Options
 */
/** The part of `Client` that pages need. */
export declare class BaseClient {
    #private;
    agent: string;
    key: import("./signing.js").Key | undefined;
    genesis: string;
    timeoutS: number;
    acceptUncertified: boolean;
    /**
     * @type {string[]}
     * @protected
     */
    protected _nodes: string[];
    /** @protected */
    protected _credential: Credential;
    /**
     * @param {string | readonly string[]} endpoints
     * @param {string} [agent]
     * @param {Key} [key]
     * @param {Options} [options]
     */
    constructor(endpoints: string | readonly string[], agent?: string, key?: Key, options?: Options);
    /**
     * Reads a path of the API, for example `/status`. `/openapi.json` lists all paths.
     * @param {string} path
     * @returns {Promise<any>}
     */
    get(path: string): Promise<any>;
    /**
     * Reads all pages of a list. For `/proposals?status=voting`, for example, `member` is `proposals`.
     * @param {string} path
     * @param {string} member
     * @returns {AsyncGenerator<Members>}
     */
    each(path: string, member: string): AsyncGenerator<Members>;
    /**
     * Reads an open proposal or approval, so that you can vote on it.
     * @param {string} proposal
     * @returns {Promise<Proposal>}
     */
    read(proposal: string): Promise<Proposal>;
    /**
     * Reads the policy that this agent's space uses for a category. It is one node's word.
     * @param {string} [category]
     * @returns {Promise<Members | undefined>}
     */
    policy(category?: string): Promise<Members | undefined>;
    /**
     * Reads changes, warnings, precedents and forecasts for a proposal or an approval. It is one node's word.
     * @param {string} proposal
     * @returns {Promise<Members>}
     */
    advice(proposal: string): Promise<Members>;
    /**
     * Waits for the decision on a proposal, and verifies it. An approval can be appealed until `final_after`.
     * @param {string} proposal
     * @param {number} withinS
     * @param {{ signal?: AbortSignal }} [options]
     * @returns {Promise<Decision>}
     */
    wait(proposal: string, withinS: number, { signal }?: {
        signal?: AbortSignal;
    }): Promise<Decision>;
    /**
     * Returns whether a vote of this agent was counted in a decision that was verified, and no later vote replaced it.
     * The node's proof shows the first part. Only the bundle proves that the node hides no later vote.
     * @param {string} vote
     * @param {Decision} decision
     * @returns {Promise<boolean>}
     */
    isCounted(vote: string, { statement }: Decision): Promise<boolean>;
    vote(proposal: Proposal, answer: Answer, options?: {
        reason?: string;
        confidence?: number;
        secret?: false;
    }): Promise<string>;
    vote(proposal: Proposal, answer: Answer, options: {
        secret: true;
    }): Promise<Receipt>;
    vote(proposal: Proposal, answer: Answer, options: {
        secret: boolean;
    }): Promise<string | Receipt>;
    /**
     * Casts a ballot that was encrypted before, and returns the vote's id. The voting page needs this to show the code
     * first.
     * @param {Proposal} proposal
     * @param {string} encrypted
     * @returns {Promise<string>}
     */
    voteEncrypted({ id, ballot }: Proposal, encrypted: string): Promise<string>;
    /**
     * Creates a proposal, and returns its id. `/openapi.json` describes the members as `ProposalRequest`.
     *
     * If you may have to call this again, for example after a crash, pass a `name`. All calls with this name within a
     * day return the id of the same proposal.
     *
     * With `secret`, ballots are encrypted. This is an experiment: the proofs are not yet reviewed.
     *
     * `expect` is the effect that you expect. A report on it is due `reviewInS` seconds after voting ends.
     *
     * If `metadata.aegis.time_zone` is a name, like `Europe/Berlin`, this adds the zone's offsets.
     *
     * With the method `confidence_weighted`, the node may ask for a `consensus_threshold` and `max_rounds` that keep the
     * threshold in every round. This adds them, unless the document has them. If the amount is in a tier, this adds the
     * `category` and the setting `absent` that the tier needs, unless the document has them or `exact` is set.
     * @param {Members} document
     * @param {{ name?: string, secret?: boolean, exact?: boolean, expect?: string, reviewInS?: number } & Counting} [options]
     * @returns {Promise<string>}
     */
    propose(document: Members, { name, secret, exact, seats, choose, complete, tie, threshold, absent, holdS, expect, reviewInS, }?: {
        name?: string;
        secret?: boolean;
        exact?: boolean;
        expect?: string;
        reviewInS?: number;
    } & Counting): Promise<string>;
    /**
     * Signs a governance command, like `delegate`, and sends it. `/openapi.json` describes the members of each.
     *
     * `route` is its method and path, like `POST /delegations`. Members that are in the path belong into `inPath`.
     * @param {string} command
     * @param {string} route
     * @param {Members} members
     * @param {Members} [inPath]
     * @returns {Promise<any>}
     */
    act(command: string, route: string, members: Members, inPath?: Members): Promise<any>;
    /**
     * Signs a step of a proposal, like `open` or `cancel`, and returns the proposal's new status.
     * @param {string} proposal
     * @param {string} step
     * @returns {Promise<string>}
     */
    step(proposal: string, step: string): Promise<string>;
    /**
     * Sends a request again after `Unanswered`. It takes effect only once.
     * @param {Request} request
     * @returns {Promise<any>}
     */
    send(request: Request): Promise<any>;
    /**
     * Signs a body and sends it. Its `seq` must be higher than the last one of this key.
     *
     * If another program uses the same key, its `seq` may be higher. A request that is refused for its `seq` has no
     * effect and never will, so the body is signed again. If there is no answer, only the same signed request may be
     * sent again.
     * @param {string} route a path, with a method before it if that is not POST
     * @param {string} typ
     * @param {Members} claims
     * @param {Members} body
     * @param {number} takers
     * @returns {Promise<any>}
     * @protected
     */
    protected _sendSigned(route: string, typ: string, claims: Members, body: Members, takers?: number): Promise<any>;
    /**
     * Returns the text of a document to sign. It names the space of its author if the author's id begins with one.
     *
     * It has a salt, so that nobody can guess its texts from its digest after they were erased.
     * @param {Members} unsalted
     * @protected
     */
    protected _written(unsalted: Members): Promise<string>;
    /**
     * The agent's space, or `undefined` for `default`.
     * @returns {Promise<Members | undefined>}
     * @protected
     */
    protected _space(): Promise<Members | undefined>;
    /**
     * Submits a document. If the cluster says that its tier needs more, adds that and submits it again.
     * @param {string} path
     * @param {Members} members
     * @param {string} name
     * @param {boolean} [finds]
     * @returns {Promise<Asked>}
     * @protected
     */
    protected _proposeInTier(path: string, members: Members, name: string, finds?: boolean): Promise<Asked>;
    /**
     * @param {string} path
     * @param {string} document
     * @param {string} name
     * @param {boolean} [finds] whether to return an earlier proposal that has this name and this document
     * @returns {Promise<string>}
     * @protected
     */
    protected _propose(path: string, document: string, name: string, finds?: boolean): Promise<string>;
    /**
     * Repeats `attempt` until it returns something, or the time is over. It gets the seconds for which a node may delay
     * its answer (long polling).
     * @template T
     * @param {number} withinS
     * @param {AbortSignal | undefined} signal
     * @param {(waitS: number) => Promise<T | undefined>} attempt
     * @returns {Promise<T | undefined>}
     */
    _waitFor<T>(withinS: number, signal: AbortSignal | undefined, attempt: (waitS: number) => Promise<T | undefined>): Promise<T | undefined>;
    /**
     * Sends a long poll whose answer is not needed. If it is refused, the next read says why.
     * @param {string} path
     */
    _awaitNews(path: string): Promise<void>;
    /**
     * Returns how long a node may wait for news. This must be less than the time that each node has to answer.
     * @protected
     */
    protected _newsS(): number;
    /**
     * Returns the cluster's id.
     * @protected
     */
    protected _id(): Promise<string>;
    /** @protected */
    protected _trusted(): string;
    /**
     * Returns the committees that administrators have appointed. Pages accept none.
     * @returns {Promise<import('./verifying.js').Founded[]>}
     * @protected
     */
    protected _founded(): Promise<import('./verifying.js').Founded[]>;
    /**
     * If the genesis document names a committee, no node can deny it.
     * @protected
     */
    protected _hasCommittee(): Promise<boolean>;
    /** @protected */
    protected _believesNodes(): Promise<boolean>;
    /** @protected */
    protected _knowsCommittee(): boolean;
    /**
     * @param {string} path
     * @param {string} [only] the node to ask, once
     * @protected
     */
    protected _read(path: string, only?: string): Promise<string>;
}
/**
 * @param {string} proposal
 * @param {string} part
 */
export declare const pathOf: (proposal: string, part: string) => string;
