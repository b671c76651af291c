// The errors of this package. Each says whether the request may have taken effect.

/**
 * A request. It takes effect only once, however often it is sent.
 * @typedef {{ method: string, path: string, body?: string }} Request
 */

/** The base class of all errors of this package. */
export class AegisError extends Error {
  // Each class has its name as a text, since minifiers rename classes.
  get name() { return 'AegisError'; }
}

/** The text does not contain a private Ed25519 key. */
export class BadKey extends AegisError {
  get name() { return 'BadKey'; }
}

/** A credential would cross a network without TLS. It was not sent. */
export class Unencrypted extends AegisError {
  get name() { return 'Unencrypted'; }
}

/** A node shows one text and asks you to sign another. Nothing was signed. */
export class Mismatch extends AegisError {
  get name() { return 'Mismatch'; }
}

/** The cluster refused the request. Nothing was changed, unless `may_take_effect` is true in `problem`. `code` is for
 * programs and never changes; `detail` is for people. */
export class Refused extends AegisError {
  get name() { return 'Refused'; }

  /** @param {Record<string, any>} problem */
  constructor(problem) {
    super(`${problem.detail} [${problem.code ?? problem.status}]`);
    this.problem = problem;
    /** @type {number} */
    this.status = problem.status;
    /** @type {string} */
    this.code = problem.code ?? '';
    /** @type {string} */
    this.detail = problem.detail;
  }
}

/** @param {Record<string, string>} tried */
const told = (tried) => Object.entries(tried).map(([node, why]) => `${node}: ${why}`).join('; ');

/** No node could answer, and nothing was changed. `tried` contains the reason for each node. */
export class Unserved extends AegisError {
  get name() { return 'Unserved'; }

  /** @param {Record<string, string>} tried */
  constructor(tried) {
    super(`no node could answer: ${told(tried)}`);
    this.tried = tried;
  }
}

/** The request was sent but not answered, so it may have taken effect. `send(error.request)` sends it again and
 * returns the answer; it takes effect only once. */
export class Unanswered extends AegisError {
  get name() { return 'Unanswered'; }

  /**
   * @param {Request} request
   * @param {Record<string, string>} tried
   */
  constructor(request, tried) {
    super(`${request.method} ${request.path} was sent and not answered: ${told(tried)}`);
    this.request = request;
    this.tried = tried;
  }
}

/** There was no decision in time. */
export class Undecided extends AegisError {
  get name() { return 'Undecided'; }
}

/** The request `id` still waits for its approvers. It stays open. `name` is `Undecided`, which released programs expect. */
export class Pending extends Undecided {
  /** @param {string} id */
  constructor(id) {
    super(`no node has shown a decision on ${id}`);
    this.id = id;
  }
}

/** An approval was refused, withdrawn or used before, or too few people answered. `approval` has their answers and reasons. */
export class NotApproved extends AegisError {
  get name() { return 'NotApproved'; }

  /** @param {Record<string, any>} approval */
  constructor(approval) {
    const reasons = approval.reasons ?? {};
    const named = (approval.refused_by ?? []).map((/** @type {string} */ who) => (reasons[who] ? `${who} (${reasons[who]})` : who));
    const [refused, silent] = [named, approval.awaits ?? []].map((who) => who.join(', '));
    const unanswered = refused ? `refused by ${refused}` : `too few answered in time; no answer from ${silent}`;
    const why = approval.withdrawn ? 'it was withdrawn' : unanswered;
    // The people of a signer can also decide by a vote. Then this is its proposal.
    const voted = approval.proposal_id && `${approval.proposal_id} has the status ${approval.status}`;
    super(voted || (approval.status === 'used' ? 'it was used before' : why));
    this.approval = approval;
  }
}

/** The approval was used before. Its action has run, unless that program ended right after the use. */
export class AlreadyUsed extends NotApproved {}

/** A proof is wrong: somebody has changed or forged it. */
export class Invalid extends AegisError {
  get name() { return 'Invalid'; }
}

/** A proof cannot be judged: it has another format, belongs to another cluster, or is by an unknown committee. */
export class Inconclusive extends AegisError {
  get name() { return 'Inconclusive'; }
}

/** A proof is genuine, but it is not the verdict with the expected yes. */
export class OtherDecision extends AegisError {
  get name() { return 'OtherDecision'; }
}

/** The nodes have an earlier state than was read before, so the cluster was restored or set back. */
export class Behind extends AegisError {
  get name() { return 'Behind'; }
}

/** A restore has lost verdicts that were delivered. `lost` names them. Undo what they have caused, and go on from `cursor`. */
export class Restored extends AegisError {
  get name() { return 'Restored'; }

  /**
   * @param {string} incarnation
   * @param {string} lost
   * @param {string} cursor
   */
  constructor(incarnation, lost, cursor) {
    super(
      `the cluster was restored as incarnation ${incarnation}, and has lost the verdicts ${lost}; undo what they have caused, `
      + `and go on from the cursor ${cursor}`,
    );
    this.incarnation = incarnation;
    this.lost = lost;
    this.cursor = cursor;
  }
}

/** The next verdict has no document, since that of `proposal` is erased. */
export class Erased extends AegisError {
  get name() { return 'Erased'; }

  /** @param {string} proposal */
  constructor(proposal) {
    super(`the document of ${proposal} is erased; allowErased: true delivers its verdict anyway`);
    this.proposal = proposal;
  }
}
