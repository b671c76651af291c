export type Request = {
    method: string;
    path: string;
    body?: string;
};
/**
 * A request. It takes effect only once, however often it is sent.
 * @typedef {{ method: string, path: string, body?: string }} Request
 */
/** The base class of all errors of this package. */
export declare class AegisError extends Error {
    get name(): string;
}
/** The text does not contain a private Ed25519 key. */
export declare class BadKey extends AegisError {
    get name(): string;
}
/** A credential would cross a network without TLS. It was not sent. */
export declare class Unencrypted extends AegisError {
    get name(): string;
}
/** A node shows one text and asks you to sign another. Nothing was signed. */
export declare class Mismatch extends AegisError {
    get name(): string;
}
/** The cluster refused the request. Nothing was changed, unless `may_take_effect` is true in `problem`. `code` is for
 * programs and never changes; `detail` is for people. */
export declare class Refused extends AegisError {
    problem: Record<string, any>;
    /** @type {number} */
    status: number;
    /** @type {string} */
    code: string;
    /** @type {string} */
    detail: string;
    get name(): string;
    /** @param {Record<string, any>} problem */
    constructor(problem: Record<string, any>);
}
/** No node could answer, and nothing was changed. `tried` contains the reason for each node. */
export declare class Unserved extends AegisError {
    tried: Record<string, string>;
    get name(): string;
    /** @param {Record<string, string>} tried */
    constructor(tried: Record<string, string>);
}
/** The request was sent but not answered, so it may have taken effect. `send(error.request)` sends it again and
 * returns the answer; it takes effect only once. */
export declare class Unanswered extends AegisError {
    request: Request;
    tried: Record<string, string>;
    get name(): string;
    /**
     * @param {Request} request
     * @param {Record<string, string>} tried
     */
    constructor(request: Request, tried: Record<string, string>);
}
/** There was no decision in time. */
export declare class Undecided extends AegisError {
    get name(): string;
}
/** The request `id` still waits for its approvers. It stays open. `name` is `Undecided`, which released programs expect. */
export declare class Pending extends Undecided {
    id: string;
    /** @param {string} id */
    constructor(id: string);
}
/** An approval was refused, withdrawn or used before, or too few people answered. `approval` has their answers and reasons. */
export declare class NotApproved extends AegisError {
    approval: Record<string, any>;
    get name(): string;
    /** @param {Record<string, any>} approval */
    constructor(approval: Record<string, any>);
}
/** The approval was used before. Its action has run, unless that program ended right after the use. */
export declare class AlreadyUsed extends NotApproved {
}
/** A proof is wrong: somebody has changed or forged it. */
export declare class Invalid extends AegisError {
    get name(): string;
}
/** A proof cannot be judged: it has another format, belongs to another cluster, or is by an unknown committee. */
export declare class Inconclusive extends AegisError {
    get name(): string;
}
/** A proof is genuine, but it is not the verdict with the expected yes. */
export declare class OtherDecision extends AegisError {
    get name(): string;
}
/** The nodes have an earlier state than was read before, so the cluster was restored or set back. */
export declare class Behind extends AegisError {
    get name(): string;
}
/** A restore has lost verdicts that were delivered. `lost` names them. Undo what they have caused, and go on from `cursor`. */
export declare class Restored extends AegisError {
    incarnation: string;
    lost: string;
    cursor: string;
    get name(): string;
    /**
     * @param {string} incarnation
     * @param {string} lost
     * @param {string} cursor
     */
    constructor(incarnation: string, lost: string, cursor: string);
}
/** The next verdict has no document, since that of `proposal` is erased. */
export declare class Erased extends AegisError {
    proposal: string;
    get name(): string;
    /** @param {string} proposal */
    constructor(proposal: string);
}
