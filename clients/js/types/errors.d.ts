/**
 * A request. It takes effect only once, however often it is sent.
 * @typedef {{ method: string, path: string, body?: string }} Request
 */
/** The base class of all errors of this package. */
export class AegisError extends Error {
    get name(): string;
}
/** The text does not contain a private Ed25519 key. */
export class BadKey extends AegisError {
}
/** A credential would cross a network without TLS. It was not sent. */
export class Unencrypted extends AegisError {
}
/** A node shows one text and asks you to sign another. Nothing was signed. */
export class Mismatch extends AegisError {
}
/** The cluster refused the request. Nothing was changed, unless `may_take_effect` is true in `problem`. `code` is for
 * programs and never changes; `detail` is for people. */
export class Refused extends AegisError {
    /** @param {Record<string, any>} problem */
    constructor(problem: Record<string, any>);
    problem: Record<string, any>;
    /** @type {number} */
    status: number;
    /** @type {string} */
    code: string;
    /** @type {string} */
    detail: string;
}
/** No node could answer, and nothing was changed. `tried` contains the reason for each node. */
export class Unserved extends AegisError {
    /** @param {Record<string, string>} tried */
    constructor(tried: Record<string, string>);
    tried: Record<string, string>;
}
/** The request was sent but not answered, so it may have taken effect. `send(error.request)` sends it again and
 * returns the answer; it takes effect only once. */
export class Unanswered extends AegisError {
    /**
     * @param {Request} request
     * @param {Record<string, string>} tried
     */
    constructor(request: Request, tried: Record<string, string>);
    request: Request;
    tried: Record<string, string>;
}
/** There was no decision in time. */
export class Undecided extends AegisError {
}
/** The request `id` still waits for its approvers. It stays open. `name` is `Undecided`, which released programs expect. */
export class Pending extends Undecided {
    /** @param {string} id */
    constructor(id: string);
    id: string;
}
/** An approval was refused, withdrawn or used before, or too few people answered. `approval` has their answers and reasons. */
export class NotApproved extends AegisError {
    /** @param {Record<string, any>} approval */
    constructor(approval: Record<string, any>);
    approval: Record<string, any>;
}
/** The approval was used before. Its action has run, unless that program ended right after the use. */
export class AlreadyUsed extends NotApproved {
}
/** A proof is wrong: somebody has changed or forged it. */
export class Invalid extends AegisError {
}
/** A proof cannot be judged: it has another format, belongs to another cluster, or is by an unknown committee. */
export class Inconclusive extends AegisError {
}
/**
 * A request. It takes effect only once, however often it is sent.
 */
export type Request = {
    method: string;
    path: string;
    body?: string;
};
