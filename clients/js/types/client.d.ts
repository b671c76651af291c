/**
 * An agent of a cluster.
 *
 * `endpoints` are nodes like `http://127.0.0.1:8003`, as an array or separated by commas. `genesis` is the text of
 * the cluster's genesis document, from somebody you trust. It is needed to verify decisions, and prevents signatures
 * for another cluster. `timeoutS` is the time in which one of the nodes must answer; with 0 each node is asked once.
 * With `acceptUncertified`, the nodes of a cluster without a committee are believed. `fetch` replaces the function that
 * sends requests.
 */
export class Client {
    /**
     * @param {string | readonly string[]} endpoints
     * @param {string} [agent]
     * @param {Key} [key]
     * @param {{
     *   genesis?: string, token?: string, timeoutS?: number, acceptUncertified?: boolean,
     *   fetch?: (url: string, options: RequestInit) => Promise<Response>,
     * }} [options]
     */
    constructor(endpoints: string | readonly string[], agent?: string, key?: Key, options?: {
        genesis?: string;
        token?: string;
        timeoutS?: number;
        acceptUncertified?: boolean;
        fetch?: (url: string, options: RequestInit) => Promise<Response>;
    });
    agent: string;
    key: import("./signing.js").Key | undefined;
    genesis: string;
    timeoutS: number;
    acceptUncertified: boolean;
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
    /**
     * Votes on a proposal, and returns the vote's id. If the policy allows it, you can vote again, and the last vote
     * counts.
     *
     * An answer is `for`, `against`, `abstain` or an option; or an array of options, which are approved or ranked
     * depending on the method (options with the same rank are in an array of their own); or the credits for each
     * option. With the method `confidence_weighted`, a vote with a `reason` of fewer than 20 characters costs
     * reputation, and so does a `confidence` of 0 or 1 with fewer than 50. The default is 1, or 0.99 in that case.
     * In a secret vote, the answer is encrypted here, and there is neither a reason nor a confidence.
     * @overload
     * @param {Proposal} proposal
     * @param {Answer} answer
     * @param {{ reason?: string, confidence?: number, secret?: false }} [options]
     * @returns {Promise<string>}
     */
    vote(proposal: Proposal, answer: Answer, options?: {
        reason?: string;
        confidence?: number;
        secret?: false;
    } | undefined): Promise<string>;
    /**
     * Votes in a secret vote, and returns a receipt. The answer is sent encrypted or not at all, even if a dishonest node
     * shows the vote as an open one.
     * @overload
     * @param {Proposal} proposal
     * @param {Answer} answer
     * @param {{ secret: true }} options
     * @returns {Promise<Receipt>}
     */
    vote(proposal: Proposal, answer: Answer, options: {
        secret: true;
    }): Promise<Receipt>;
    /**
     * @overload
     * @param {Proposal} proposal
     * @param {Answer} answer
     * @param {{ secret: boolean }} options
     * @returns {Promise<string | Receipt>}
     */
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
     * With the method `confidence_weighted` in a category above `standard`, this adds the `consensus_threshold` and the
     * `max_rounds` that the category needs, unless the document has them. If its amount is in a tier, this adds the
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
     * Asks people or agents to approve exactly this action, for a single use.
     *
     * With a `rule`, leave `of` empty and `need` 0: the rule determines who approves, and its tiers how many.
     *
     * All calls with the same `name` return the same request, also after a crash. To find it, they read this agent's
     * requests of the last `lookbackS` seconds. The same name with another action throws a `RangeError`.
     * @param {string} title
     * @param {Members} action
     * @param {string | readonly string[]} [of]
     * @param {number} [need]
     * @param {number} [withinS]
     * @param {{ reason?: string, rule?: string, name?: string, lookbackS?: number }} [options]
     * @returns {Promise<Asked>}
     */
    askApproval(title: string, action: Members, of?: string | readonly string[], need?: number, withinS?: number, { reason, rule, name, lookbackS }?: {
        reason?: string;
        rule?: string;
        name?: string;
        lookbackS?: number;
    }): Promise<Asked>;
    /**
     * Returns the proposal of this agent's newest request for approval that has a name and fits. It is one node's word.
     * @param {(proposal: Members) => boolean | Promise<boolean>} fits
     * @param {number} lookbackS
     * @returns {Promise<Members | undefined>}
     */
    newestRequest(fits: (proposal: Members) => boolean | Promise<boolean>, lookbackS: number): Promise<Members | undefined>;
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
    #private;
}
export type Members = Record<string, any>;
export type Request = import("./errors.js").Request;
export type Key = import("./signing.js").Key;
export type Decision = import("./verifying.js").Decision;
export type Answer = string | (string | string[])[] | Record<string, number>;
/**
 * A proposal or an approval that was read. A vote applies to exactly this text and these terms.
 */
export type Proposal = {
    id: string;
    document: Members;
    terms: Members;
    ballot: Members;
    salts?: boolean;
};
/**
 * The id of a secret vote, and the code of its encrypted ballot, which the API lists with the vote.
 */
export type Receipt = {
    id: string;
    code: string;
    note: string;
};
/**
 * A request for approval, with the exact text that is to be approved.
 */
export type Asked = {
    id: string;
    document: string;
};
/**
 * The agents who have approved. If `isProved` is false, that is only the word of a node.
 */
export type Approvers = string[] & {
    isProved: boolean;
};
/**
 * `seats` options are elected, and a ballot can approve at most `choose`. `complete` spends what equal shares leave of
 * a budget. With the `tie` `undecided`, a tie decides nothing. `threshold`, like `'4/5'`, raises the share that `for`
 * must reach.
 */
export type Counting = {
    seats?: number | undefined;
    choose?: number | undefined;
    complete?: boolean | undefined;
    tie?: "by_id" | "undecided" | undefined;
    threshold?: string | number | undefined;
    /**
     * the share of a vote against that each missing vote counts as, like `'1/10'`
     */
    absent?: string | number | undefined;
    /**
     * approves the proposal as soon as it has been passing for so many seconds
     */
    holdS?: number | undefined;
};
