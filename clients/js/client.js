// The client, which reads, votes, proposes, and requests and answers approvals.

import { Invalid, Mismatch, NotApproved, Pending, Refused, Unanswered, Undecided, Unserved } from './errors.js';
import { isOwn, isRequestFor, runOf } from './requests.js';
import { checkJointKey, encryptAnswer } from './secret.js';
import { canonical, readUnverified, sha256, toHex, votingDigest } from './signing.js';
import { agreed, approvers, isCounted, verify, walk } from './verifying.js';
import { withZoneOffsets } from './zones.js';

const BASE = '/api/v1/consensus';
// The longest time for which a node may delay its answer until there is news.
const NEWS_S = 10;
const PAUSE_S = 0.5;
const DAY_S = 86_400;
const NOT_APPROVED = ['rejected', 'no_quorum', 'no_consensus', 'expired', 'cancelled'];
const UNDECIDED = ['draft', 'review', 'voting', 'halted', 'escalated'];
// A short code has the first five groups of a ballot's code.
const SHORT_CODE_CHARS = 24;
// The longest pause before a body is signed again. It doubles with each attempt, up to a second.
const SIGN_PAUSE_S = 0.05;
// The shortest and the longest time for a node to answer.
const ANSWER_MIN_S = 0.1;
const ANSWER_S = 15;
// Used as the status if no request could be sent to a node.
const AWAY = 0;
// With these statuses a node did nothing, or does not know whether it did. Another node may serve.
const AGAIN = [AWAY, 429, 500, 502, 503, 504, 507];
const IN_DOUBT = [500, 502, 504];
// With these error codes Node.js says that no request was sent. Browsers do not say so.
const UNSENT = ['ECONNREFUSED', 'EHOSTUNREACH', 'ENETUNREACH', 'ENOTFOUND', 'EAI_AGAIN', 'UND_ERR_CONNECT_TIMEOUT'];

const SIDES = ['for', 'against', 'abstain', 'approve', 'reject'];
/**
 * The member of a ballot that contains the answer, for each method that takes several options.
 * @type {Record<string, string>}
 */
const SEVERAL = { approval: 'approvals', budget: 'approvals', ranked_choice: 'ranking', condorcet: 'ranking' };
// The threshold of `confidence_weighted` if the author sets none, and the last round that needs a threshold.
const CONFIDENCE_THRESHOLD = 0.67;
const THRESHOLD_ROUNDS_MAX = 3;
// The first level of a cluster that knows seats and the other settings of the count.
const COUNTING_LEVEL = 6;
// With `confidence_weighted`, a vote costs reputation if its reason is shorter; so does certainty with the second.
const REASON_CHARS_MIN = 20;
const SURE_REASON_CHARS_MIN = 50;
// The cluster keeps the `jti` of a refused request too, so a name has several.
const ATTEMPTS_MAX = 20;
// An erased document has this member, and no longer has the digest that was certified.
const ERASED_TITLE = '"title":"(erased)"';

const UNREVIEWED = 'secret votes are an experiment, and their proofs are not yet reviewed';
const UNVERIFIED_COMMITTEE = 'the key of this secret vote was only checked against the committee that the node names; to '
  + 'rule out that the node can read your choice, give the client a `genesis` document that names a committee';
const NO_COMMITTEE = "this cluster has no committee, so nothing proves its decisions; to take the nodes' word, create the "
  + 'client with acceptUncertified: true';

/** @typedef {Record<string, any>} Members */
/** @typedef {import('./errors.js').Request} Request */
/** @typedef {import('./signing.js').Key} Key */
/** @typedef {import('./verifying.js').Decision} Decision */
/** @typedef {string | (string | string[])[] | Record<string, number>} Answer */

/**
 * A proposal or an approval that was read. A vote applies to exactly this text and these terms.
 * @typedef {{ id: string, document: Members, terms: Members, ballot: Members, salts?: boolean }} Proposal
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
 * The agents who have approved. If `isProved` is false, that is only the word of a node.
 * @typedef {string[] & { isProved: boolean }} Approvers
 */

/**
 * `seats` options are elected, and a ballot can approve at most `choose`. `complete` spends what equal shares leave of
 * a budget. With the `tie` `undecided`, a tie decides nothing. `threshold`, like `'4/5'`, raises the share that `for`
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

const now = () => Date.now() / 1000;
/** @param {number} seconds */
const sleep = (seconds) => new Promise((done) => { setTimeout(done, seconds * 1000); });

/**
 * Rejects as soon as the signal is aborted. Only for steps that change nothing.
 * @template T
 * @param {Promise<T>} step
 * @param {AbortSignal} [signal]
 * @returns {Promise<T>}
 */
const unlessAborted = (step, signal) => new Promise((resolve, reject) => {
  const abort = () => reject(signal?.reason);
  signal?.addEventListener('abort', abort);
  step.then(resolve, reject).finally(() => signal?.removeEventListener('abort', abort));
  signal?.throwIfAborted();
});

const drawSalt = () => toHex(crypto.getRandomValues(new Uint8Array(16)));

/**
 * Puts a random salt before a reason, so that nobody can guess the reason from its digest after it was erased.
 * @param {string} reason
 */
const salted = (reason) => `salt:${drawSalt()}\n${reason}`;

/**
 * Adds what a tier needs to a document. The author's choices stay, and no number of approvals is lowered.
 * @param {string} text
 * @param {Members} needs
 */
function withTier(text, { category, absent, need }) {
  const document = JSON.parse(text);
  const { metadata, electorate } = document;
  const added = /** @type {Members} */ ({});
  if (category && category !== 'standard' && !document.category) {
    added.category = category;
  }
  if (absent && !metadata?.aegis?.absent) {
    added.metadata = { ...metadata, aegis: { ...metadata?.aegis, absent } };
  }
  if (document.type === 'approval' && need <= electorate.length) {
    const [part = 0, whole = 1] = `${document.quorum}`.split('/').map(Number);
    if (part * electorate.length < need * whole) {
      added.quorum = `${need}/${electorate.length}`;
    }
  }
  return Object.keys(added).length ? canonical({ ...document, ...added }) : text;
}

/**
 * Replaces the salt of a document with that of an earlier proposal. Older clients added none.
 * @param {Members} earlier
 * @param {string} document
 */
const withSaltOf = (earlier, document) => {
  const { metadata, ...members } = JSON.parse(document);
  delete metadata.salt;
  if (earlier.metadata?.salt !== undefined) {
    metadata.salt = earlier.metadata.salt;
  }
  return canonical(Object.keys(metadata).length || earlier.metadata ? { ...members, metadata } : members);
};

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
  /** @type {string[]} */
  #nodes;
  /** @type {Record<string, string>} */
  #headers;
  /** @type {(url: string, options: RequestInit) => Promise<Response>} */
  #fetch;
  #hasServed = false;
  #hasWarned = false;
  #cluster = '';

  /**
   * @param {string | readonly string[]} endpoints
   * @param {string} [agent]
   * @param {Key} [key]
   * @param {{
   *   genesis?: string, token?: string, timeoutS?: number, acceptUncertified?: boolean,
   *   fetch?: (url: string, options: RequestInit) => Promise<Response>,
   * }} [options]
   */
  constructor(endpoints, agent = '', key = undefined, options = {}) {
    const { genesis = '', token = '', timeoutS = 30 } = options;
    this.agent = agent;
    this.key = key;
    this.genesis = genesis;
    this.timeoutS = timeoutS;
    this.acceptUncertified = options.acceptUncertified ?? false;
    this.#fetch = options.fetch ?? ((url, request) => fetch(url, request));
    this.#nodes = [...new Set(listed(endpoints).map((endpoint) => endpoint.replace(/(\/api\/v1\/consensus)?\/*$/, '')))];
    for (const node of this.#nodes) {
      if (!/^https?:\/\/[^/?#@\s]+(\/[^?#@\s]*)?$/.test(node)) {
        throw new TypeError(`'${node}' is not an endpoint like http://127.0.0.1:8003`);
      }
    }
    this.#headers = token ? { authorization: `Bearer ${token.trim()}` } : {};
  }

  // Reading

  /**
   * Reads a path of the API, for example `/status`. `/openapi.json` lists all paths.
   * @param {string} path
   * @returns {Promise<any>}
   */
  async get(path) {
    return JSON.parse(await this.#read(path));
  }

  /**
   * Reads all pages of a list. For `/proposals?status=voting`, for example, `member` is `proposals`.
   * @param {string} path
   * @param {string} member
   * @returns {AsyncGenerator<Members>}
   */
  async* each(path, member) {
    let page = await this.get(path);
    yield* page[member];
    while (page.next_cursor) {
      const cursor = encodeURIComponent(page.next_cursor);
      page = await this.get(`${path}${path.includes('?') ? '&' : '?'}cursor=${cursor}`);
      yield* page[member];
    }
  }

  /**
   * Reads an open proposal or approval, so that you can vote on it.
   * @param {string} proposal
   * @returns {Promise<Proposal>}
   */
  async read(proposal) {
    const voting = await this.#voting(proposal);
    const { document, terms, ballot, salts_reasons: salts } = voting;
    const digest = await votingDigest(document, terms);
    const isHere = !this.genesis || ballot.aud === await this.#id();
    // A dishonest node could hide that a vote is secret, to get a ballot that it can read.
    const isReadable = isSecret(JSON.parse(document)) && !terms.joint_key;
    if (ballot.proposal !== proposal || ballot.digest !== digest || !isHere || isReadable) {
      throw new Mismatch(
        `the node's ballot of ${proposal} is for another text, other terms or another cluster than it `
        + 'shows; nothing was signed. Ask another node',
      );
    }
    if (terms.joint_key) {
      const certificate = voting.key_certificate;
      const seats = await this.#seats(certificate.id.epoch);
      await checkJointKey(certificate, terms.joint_key, ballot.aud, seats);
    }
    return { id: proposal, document: JSON.parse(document), terms, ballot, salts };
  }

  /**
   * Reads changes, warnings, precedents and forecasts for a proposal or an approval. It is one node's word.
   * @param {string} proposal
   * @returns {Promise<Members>}
   */
  async advice(proposal) {
    return this.get(pathOf(proposal, 'advice') + (this.agent ? `?agent=${encodeURIComponent(this.agent)}` : ''));
  }

  /**
   * Waits for the decision on a proposal, and verifies it. An approval can be appealed until `final_after`.
   * @param {string} proposal
   * @param {number} withinS
   * @param {{ signal?: AbortSignal }} [options]
   * @returns {Promise<Decision>}
   */
  async wait(proposal, withinS, { signal } = {}) {
    const end = now() + withinS;
    for (;;) {
      const decision = await unlessAborted(this.#lastDecision(proposal), signal);
      if (decision) {
        return decision;
      }
      if (now() > end) {
        throw new Undecided(`${proposal} was not decided within ${withinS} s`);
      }
      await unlessAborted(sleep(PAUSE_S), signal);
    }
  }

  /**
   * Returns whether a vote of this agent was counted in a decision that was verified, and no later vote replaced it.
   * The node's proof shows the first part. Only the bundle proves that the node hides no later vote.
   * @param {string} vote
   * @param {Decision} decision
   * @returns {Promise<boolean>}
   */
  async isCounted(vote, { statement }) {
    const path = `/votes/${encodeURIComponent(vote)}`;
    const { signature } = await this.get(path);
    const [, claims] = readUnverified(signature);
    if (claims?.sub !== this.agent) {
      return false;
    }
    let last;
    const own = `/agents/${encodeURIComponent(this.agent)}/votes?proposal=${statement.proposal}`;
    for await (const cast of this.each(own, 'votes')) {
      last = `${cast.round}` === statement.round ? cast.signature : last;
    }
    return last === signature && isCounted(signature, await this.get(`${path}/proof`), statement.ballots_root);
  }

  // Taking part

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
  /**
   * Votes in a secret vote, and returns a receipt. The answer is sent encrypted or not at all, even if a dishonest node
   * shows the vote as an open one.
   * @overload
   * @param {Proposal} proposal
   * @param {Answer} answer
   * @param {{ secret: true }} options
   * @returns {Promise<Receipt>}
   */
  /**
   * @overload
   * @param {Proposal} proposal
   * @param {Answer} answer
   * @param {{ secret: boolean }} options
   * @returns {Promise<string | Receipt>}
   */
  /**
   * @param {Proposal} proposal
   * @param {Answer} answer
   * @param {{ reason?: string, confidence?: number, secret?: boolean }} [options]
   * @returns {Promise<string | Receipt>}
   */
  async vote(proposal, answer, { reason, confidence: given, secret = false } = {}) {
    if (!proposal.ballot) {
      throw new TypeError("pass what `read` returns: vote(await read('prop_1'), 'for')");
    }
    if (proposal.terms.joint_key) {
      if (reason !== undefined || (given ?? 1) !== 1) {
        throw new TypeError('this vote is secret, so leave out `reason` and `confidence`');
      }
      const { encrypted, code } = await encryptAnswer(proposal, this.agent, answer);
      if (!this.#hasWarned && !this.#knowsCommittee()) {
        console.warn(`${UNVERIFIED_COMMITTEE}; ${UNREVIEWED}`);
        this.#hasWarned = true;
      }
      const id = await this.voteEncrypted(proposal, encrypted);
      return secret ? { id, code: code.slice(0, SHORT_CODE_CHARS), note: UNREVIEWED } : id;
    }
    if (secret) {
      throw new Mismatch(`the node shows ${proposal.id} as an open vote, so nothing was signed`);
    }
    const isWeighed = proposal.terms.method === 'confidence_weighted';
    const { length } = [...(reason ?? '').trim()];
    const confidence = given ?? (isWeighed && length < SURE_REASON_CHARS_MIN ? 0.99 : 1);
    if (isWeighed && length < REASON_CHARS_MIN) {
      console.warn(`in this vote, a reason below ${REASON_CHARS_MIN} characters costs reputation`);
    }
    const several = SEVERAL[proposal.terms.method];
    const said = typeof answer === 'string' && !SIDES.includes(answer) && several ? [answer] : answer;
    const claim = typeof said === 'string' ? 'choice' : several ?? 'allocation';
    /** @type {Members} */
    const claims = { ...proposal.ballot, [claim]: said, confidence: String(confidence) };
    /** @type {Members} */
    const body = { proposal_id: proposal.id, [claim.replace('choice', 'vote')]: said, confidence };
    if (reason !== undefined) {
      const signed = proposal.salts ? salted(reason) : reason;
      claims.justification_sha256 = await sha256(signed);
      body.justification = signed;
    }
    return (await this.#sendSigned('/votes', 'aegis-vote+jws', claims, body)).vote_id;
  }

  /**
   * Casts a ballot that was encrypted before, and returns the vote's id. The voting page needs this to show the code
   * first.
   * @param {Proposal} proposal
   * @param {string} encrypted
   * @returns {Promise<string>}
   */
  async voteEncrypted({ id, ballot }, encrypted) {
    const claims = { ...ballot, encrypted, confidence: '1' };
    return (await this.#sendSigned('/votes', 'aegis-vote+jws', claims, { proposal_id: id })).vote_id;
  }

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
  async propose(document, {
    name = '', secret = false, exact = false, seats, choose, complete, tie, threshold, absent, holdS, expect, reviewInS,
  } = {}) {
    const review = Object.entries({ expect, after_s: reviewInS }).filter(([, value]) => value !== undefined);
    const metadata = review.length ? { ...document.metadata, review: Object.fromEntries(review) } : document.metadata;
    const given = { seats, choose, complete, tie, threshold, absent, hold_s: holdS };
    const chosen = Object.entries(given).filter(([, value]) => value !== undefined);
    // The oldest clusters would ignore these settings.
    if (chosen.length && !((await this.get('/status')).level?.number >= COUNTING_LEVEL)) {
      throw new RangeError(`for ${chosen.map(([setting]) => setting).join(', ')}, the cluster must be at level ${COUNTING_LEVEL} or later`);
    }
    const aegis = { ...metadata?.aegis, ...Object.fromEntries(chosen), ...(secret && { results: 'secret' }) };
    const written = secret || chosen.length ? { ...metadata, aegis } : metadata;
    const asked = written ? { ...document, metadata: written } : document;
    const zoned = typeof metadata?.aegis?.time_zone === 'string' ? withZoneOffsets(asked) : asked;
    const completed = await this.#withThreshold(zoned);
    return exact
      ? this.#propose('/proposals', await this.#written(completed), name)
      : (await this.#proposeInTier('/proposals', completed, name)).id;
  }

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
  async askApproval(title, action, of = [], need = 0, withinS = 1800, { reason = '', rule = '', name = '', lookbackS = Infinity } = {}) {
    const electorate = of.length ? listed(of) : [];
    const { size } = new Set(electorate);
    if (rule && (size || need)) {
      throw new RangeError('with a rule, leave out `of` and `need`: the rule determines both');
    }
    if (!rule && (size < electorate.length || need < 1 || need > size)) {
      throw new RangeError(`${need} of ${size} cannot approve; name enough agents, each of them once`);
    }
    if (!await this.#believesNodes()) {
      this.#trusted();
      if (!await this.#hasCommittee()) {
        console.warn(NO_COMMITTEE);
      }
    }
    /** @type {Members} */
    let asked = { electorate, quorum: `${need}/${size}` };
    if (rule) {
      const path = `/approval-rules/${encodeURIComponent(rule)}?requester=${encodeURIComponent(this.agent)}`;
      asked = (await this.get(path)).request;
      // This node may lie, but all nodes compare a request with the rule that it names.
      if (asked?.metadata?.aegis?.rule?.name !== rule) {
        throw new Mismatch(`the node's answer is not a request under the rule ${rule}, so nobody was asked`);
      }
    }
    const document = {
      ...asked, type: 'approval', title, description: reason, voting_period_s: withinS,
      // Nobody else knows the random number, so the approval is valid for this run only.
      content: {
        requester: this.agent, run_sha256: await sha256(crypto.getRandomValues(new Uint8Array(32))), action,
      },
    };
    return name
      ? this.#askOnce({ ...document, metadata: { ...asked.metadata, name } }, lookbackS)
      : this.#proposeInTier('/approvals', document, '');
  }

  /**
   * @param {Members} document
   * @param {number} lookbackS
   * @returns {Promise<Asked>}
   */
  async #askOnce(document, lookbackS) {
    const { name } = document.metadata;
    document.content.run_sha256 = await runOf(this.key, document);
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt += 1) {
      const id = (await this.newestRequest((found) => found.metadata.name === name, lookbackS))?.proposal_id;
      if (id) {
        const text = await this.#read(pathOf(id, 'document'));
        if (!isRequestFor(JSON.parse(text), document)) {
          throw new RangeError(`${id} has the name '${name}', but another action or other approvers`);
        }
        if (!await isOwn(this.key, JSON.parse(text))) {
          throw new RangeError(`${id} has the name '${name}', but was not made with this client's key`);
        }
        return { id, document: text };
      }
      try {
        return await this.#proposeInTier('/approvals', document, await sha256(`approval/${name}/${attempt}`), false);
      } catch (error) {
        if (!(error instanceof Refused) || error.code !== 'idempotency_mismatch') {
          throw error;
        }
      }
    }
    throw new RangeError(`too many requests with the name '${name}' were refused`);
  }

  /**
   * Returns the proposal of this agent's newest request for approval that has a name and fits. It is one node's word.
   * @param {(proposal: Members) => boolean | Promise<boolean>} fits
   * @param {number} lookbackS
   * @returns {Promise<Members | undefined>}
   */
  async newestRequest(fits, lookbackS) {
    const own = `/proposals?type=approval&limit=200&author=${encodeURIComponent(this.agent)}`;
    for await (const found of this.each(own, 'proposals')) {
      if (now() - Date.parse(found.created_at) / 1000 > lookbackS) {
        break;
      }
      if (typeof found.metadata?.name === 'string' && await fits(found)) {
        return found;
      }
    }
    return undefined;
  }

  /**
   * Waits for an approval, verifies it, uses it up, and returns the agents who have approved. Begin only after that.
   * If `signal` ends the wait, nothing is used.
   *
   * Every error means no. This includes `Unanswered`: the approval may be used up, so ask again.
   * @param {Asked} asked
   * @param {{ signal?: AbortSignal }} [options]
   * @returns {Promise<Approvers>}
   */
  async awaitApproval(asked, { signal } = {}) {
    await this.waitForApproval(asked, { signal });
    return this.useApproval(asked, { signal });
  }

  /**
   * Waits until a node shows an approval as given, and uses nothing. Throws `Pending` after `withinS`.
   * @param {Asked} asked
   * @param {{ withinS?: number, signal?: AbortSignal }} [options]
   * @returns {Promise<void>}
   */
  async waitForApproval(asked, { withinS, signal } = {}) {
    if (!this.acceptUncertified && !await this.#hasCommittee()) {
      throw new Refused({ status: 409, code: 'not_certified', detail: NO_COMMITTEE });
    }
    const end = now() + (withinS ?? JSON.parse(asked.document).voting_period_s + this.timeoutS);
    // This must be less than the time that each node has to answer.
    const newsS = Math.min(NEWS_S, this.timeoutS / (this.#nodes.length + 1));
    while (!await unlessAborted(this.#isGiven(asked, Math.floor(Math.max(0, Math.min(newsS, end - now())))), signal)) {
      if (now() > end) {
        throw new Pending(asked.id);
      }
      await unlessAborted(sleep(PAUSE_S), signal);
    }
  }

  /**
   * Returns whether an approval is given, or else still pending.
   * @param {Asked} asked
   * @param {number} waitS
   */
  async #isGiven({ id }, waitS) {
    const approval = await this.get(`/approvals/${id}?wait=${waitS}s`).catch((error) => {
      if (error instanceof Unserved) {
        return { status: 'pending' };
      }
      throw error;
    });
    if (['pending', 'approved'].includes(approval.status)) {
      return approval.status === 'approved';
    }
    const isCancelled = approval.status === 'refused' && (await this.get(`/proposals/${id}`)).status === 'cancelled';
    throw new NotApproved(isCancelled && !approval.refused_by.length ? { ...approval, withdrawn: true } : approval);
  }

  /**
   * Verifies an approval that was given, uses it up, and returns the agents who have approved.
   * @param {Asked} asked
   * @param {{ signal?: AbortSignal }} [options]
   * @returns {Promise<Approvers>}
   */
  async useApproval(asked, { signal } = {}) {
    const isProved = !await this.#believesNodes();
    const approved = isProved ? await this.#approved(asked) : (await this.get(`/approvals/${asked.id}`)).approved_by.sort();
    const order = { aud: await this.#id(), command: 'execute', proposal: asked.id };
    signal?.throwIfAborted();
    await this.#sendSigned(`/approvals/${asked.id}/use`, 'aegis-command+jws', order, {}, this.#confirmations());
    return Object.defineProperty(approved, 'isProved', { value: isProved });
  }

  /** A dishonest node could let an action run twice, so an honest node has to confirm the use. */
  #confirmations() {
    return this.#knowsCommittee() ? Math.floor((JSON.parse(this.genesis).committee.length - 1) / 3) + 1 : 1;
  }

  /** Returns how many more endpoints the client needs, so that an honest node confirms the use of an approval. */
  missingNodes() {
    return Math.max(0, this.#confirmations() - this.#nodes.length);
  }

  /**
   * Withdraws a request, so that nobody needs to answer it and nobody can use it.
   * @param {Asked} asked
   */
  async withdraw({ id }) {
    await this.step(id, 'cancel');
  }

  /**
   * Approves a request that was read. `refuse` takes the approval back, as long as too few people have approved.
   * @param {Proposal} approval
   * @param {{ reason?: string }} [options]
   */
  async approve(approval, { reason } = {}) {
    return this.vote(approval, 'for', { reason });
  }

  /**
   * Refuses a request that was read. A refusal is final.
   * @param {Proposal} approval
   * @param {{ reason?: string }} [options]
   */
  async refuse(approval, { reason } = {}) {
    return this.vote(approval, 'against', { reason });
  }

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
  async askSigner(signer, title, request, { withinS = 0, reason = '', runSecret = '' } = {}) {
    const space = encodeURIComponent((await this.#space())?.name ?? 'default');
    // This node may lie, but all nodes compare a request with the signer that it names.
    const found = await this.get(`/signers/${encodeURIComponent(signer)}?space=${space}`);
    const { category, need } = found.definition;
    const others = found.voters.filter((/** @type {string} */ voter) => voter !== this.agent);
    const run = await sha256(runSecret || crypto.getRandomValues(new Uint8Array(32)));
    const terms = category ? { type: 'decision', category, electorate: found.voters, content: { sign: request } } : {
      type: 'approval', electorate: others, quorum: `${need}/${others.length}`, voting_period_s: DAY_S,
      content: { requester: this.agent, run_sha256: run, action: { sign: request } },
    };
    const document = await this.#written({
      ...terms, ...(withinS ? { voting_period_s: withinS } : {}), title, description: reason, open: true,
      metadata: { aegis: { signer: { name: signer, definition: found.defined_by } } },
    });
    return { id: await this.#propose('/proposals', document, ''), document };
  }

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
  async awaitSignature(proposal, withinS, { signer = '' } = {}) {
    const end = now() + withinS;
    const path = pathOf(proposal, 'signature');
    for (;;) {
      const signature = await this.get(signer ? `${path}?signer=${encodeURIComponent(signer)}` : path);
      try {
        if (signature.status !== 'signing' && (signer || await this.#execute(proposal))) {
          if (signature.output) {
            return signature.output;
          }
          await this.act('request_signature', `POST ${path}`, { signer: signature.signer }, { proposal });
        }
      } catch (error) {
        if (!(error instanceof Refused) || !['too_early', 'not_certified'].includes(error.code)) {
          throw error;
        }
      }
      if (now() > end) {
        const missing = signature.missing_seats.map((/** @type {string} */ seat) => `; ${seat} is missing`);
        throw new Undecided(`${proposal} was not signed within ${withinS} s${missing.join('')}`);
      }
      await sleep(PAUSE_S);
    }
  }

  /**
   * Takes the step `execute` if it is due, and returns whether it had been taken before. A Safe's signer also signs
   * after a refusal, but only an empty transaction.
   * @param {string} proposal
   */
  async #execute(proposal) {
    const found = await this.get(`/proposals/${encodeURIComponent(proposal)}`);
    if (NOT_APPROVED.includes(found.status)) {
      throw new NotApproved(found.type === 'approval' ? await this.get(`/approvals/${proposal}`) : found);
    }
    if (found.status === 'implementation') {
      await this.step(proposal, 'execute');
    }
    return Boolean(found.executed_at);
  }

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
  async act(command, route, members, inPath = {}) {
    const digest = await sha256(canonical({ [command]: { ...inPath, ...members } }));
    const claims = { aud: await this.#id(), command: 'act', digest };
    return this.#sendSigned(route, 'aegis-command+jws', claims, members);
  }

  /**
   * Signs a step of a proposal, like `open` or `cancel`, and returns the proposal's new status.
   * @param {string} proposal
   * @param {string} step
   * @returns {Promise<string>}
   */
  async step(proposal, step) {
    const claims = { aud: await this.#id(), command: step, proposal };
    return (await this.#sendSigned(pathOf(proposal, step), 'aegis-command+jws', claims, {})).status;
  }

  /**
   * Sends a request again after `Unanswered`. It takes effect only once.
   * @param {Request} request
   * @returns {Promise<any>}
   */
  async send(request) {
    return JSON.parse(await this.#ask(request) || 'null');
  }

  // Signing

  /**
   * @param {string} typ
   * @param {Members} claims
   */
  async #sign(typ, claims) {
    if (!this.key || !this.agent) {
      throw new TypeError("to sign, the client needs an agent's id and key");
    }
    const own = { sub: this.agent, jti: crypto.randomUUID(), iat: Math.floor(now()) };
    return this.key.sign(typ, { ...own, ...claims });
  }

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
   */
  async #sendSigned(route, typ, claims, body, takers = 1) {
    const [path = '', method = 'POST'] = route.split(' ').reverse();
    const end = now() + Math.max(1, this.timeoutS);
    let last = 0;
    let pauseS = SIGN_PAUSE_S;
    for (;;) {
      // The random part keeps programs that sign at the same time apart.
      const seq = Math.max(Date.now() * 1000, last + 1) + Math.floor(Math.random() * 1000);
      const signature = await this.#sign(typ, { ...claims, seq });
      try {
        return JSON.parse(await this.#ask({ method, path, body: canonical({ ...body, signature }) }, takers) || 'null');
      } catch (error) {
        if (!(error instanceof Refused)) {
          throw error;
        }
        const isTaken = error.code === 'idempotency_mismatch';
        last = isTaken ? seq : error.problem.last_seq ?? -1;
        if (last < seq || now() > end) {
          throw error;
        }
      }
      await sleep(Math.random() * pauseS);
      pauseS = Math.min(2 * pauseS, 1);
    }
  }

  /**
   * Returns the text of a document to sign. It names the space of its author if the author's id begins with one.
   *
   * It has a salt, so that nobody can guess its texts from its digest after they were erased.
   * @param {Members} unsalted
   */
  async #written(unsalted) {
    const metadata = unsalted.metadata ?? {};
    const isObject = typeof metadata === 'object' && !Array.isArray(metadata);
    const document = isObject ? { ...unsalted, metadata: { salt: drawSalt(), ...metadata } } : unsalted;
    const space = await this.#space();
    return canonical(space ? { space: space.id, ...document } : document);
  }

  /**
   * The agent's space, or `undefined` for `default`.
   * @returns {Promise<Members | undefined>}
   */
  async #space() {
    const [id, name] = this.agent.split('.', 2);
    if (name !== undefined) {
      for await (const space of this.each('/spaces', 'spaces')) {
        if (space.id === id) {
          return space;
        }
      }
    }
    return undefined;
  }

  /**
   * Adds the threshold and the number of rounds that the document's category needs.
   * @param {Members} document
   */
  async #withThreshold(document) {
    const category = document.category ?? 'standard';
    if (document.method !== 'confidence_weighted' || category === 'standard') {
      return document;
    }
    const chosen = (await this.#space())?.policies[category];
    /** @type {Members[]} */
    const policies = (await this.get('/policies')).policies;
    const policy = policies.find(({ name, categories }) => (chosen ? name === chosen : categories.includes(category)));
    if (!policy || policy.method === 'confidence_weighted') {
      return document;
    }
    const needed = { ...document };
    const [numerator, denominator = 1] = String(policy.threshold).split('/');
    if (Number(numerator) / Number(denominator) > CONFIDENCE_THRESHOLD && !document.metadata?.aegis?.threshold) {
      needed.consensus_threshold ??= policy.threshold;
    }
    if (policy.max_rounds <= THRESHOLD_ROUNDS_MAX) {
      needed.max_rounds ??= THRESHOLD_ROUNDS_MAX;
    }
    return needed;
  }

  /**
   * Submits a document. If the cluster says that its tier needs more, adds that and submits it again.
   * @param {string} path
   * @param {Members} members
   * @param {string} name
   * @param {boolean} [finds]
   * @returns {Promise<Asked>}
   */
  async #proposeInTier(path, members, name, finds = true) {
    const document = await this.#written(members);
    try {
      return { id: await this.#propose(path, document, name, finds), document };
    } catch (error) {
      const raised = error instanceof Refused ? withTier(document, error.problem.tier?.needs ?? {}) : document;
      if (raised === document) {
        throw error;
      }
      return { id: await this.#propose(path, raised, name && await sha256(`${name}/tier`), finds), document: raised };
    }
  }

  /**
   * @param {string} path
   * @param {string} document
   * @param {string} name
   * @param {boolean} [finds] whether to return an earlier proposal that has this name and this document
   * @returns {Promise<string>}
   */
  async #propose(path, document, name, finds = true) {
    const digest = await sha256(document);
    const claims = { aud: await this.#id(), digest, ...(name ? { jti: name } : {}) };
    const body = `${document.slice(0, -1)},"signature":"${await this.#sign('aegis-proposal+jws', claims)}"}`;
    try {
      return (await this.send({ method: 'POST', path, body })).proposal_id;
    } catch (error) {
      if (name && finds && error instanceof Refused && error.code === 'idempotency_mismatch') {
        const own = `/proposals?author=${encodeURIComponent(this.agent)}`;
        for await (const proposal of this.each(own, 'proposals')) {
          const raised = withTier(document, { category: proposal.category, absent: proposal.counting?.absent });
          const digests = await Promise.all([document, raised].map((text) => sha256(withSaltOf(proposal, text))));
          if (digests.includes(proposal.digest)) {
            // All votes of a series have the same document.
            return proposal.series?.first ?? proposal.proposal_id;
          }
        }
      }
      throw error;
    }
  }

  // Verifying

  /** Returns the cluster's id. */
  async #id() {
    this.#cluster ||= await sha256(this.genesis || await this.#read('/genesis'));
    return this.#cluster;
  }

  #trusted() {
    if (!this.genesis) {
      throw new TypeError('to verify decisions, the client needs the genesis document from somebody you trust');
    }
    return this.genesis;
  }

  /** If the genesis document names a committee, no node can deny it. */
  async #hasCommittee() {
    return this.#knowsCommittee() || Boolean((await this.get('/status')).committee);
  }

  async #believesNodes() {
    return this.acceptUncertified && !await this.#hasCommittee();
  }

  /**
   * Returns the decision after which no further round follows, if there is one yet.
   * @param {string} proposal
   * @returns {Promise<Decision | undefined>}
   */
  async #lastDecision(proposal) {
    try {
      const decision = await this.#decision(proposal);
      return 'next_round' in decision.statement || decision.statement.outcome === 'contested' ? undefined : decision;
    } catch (error) {
      if (!(error instanceof Refused) || error.code !== 'not_certified') {
        throw error;
      }
      return await this.#hasCommittee() ? undefined : this.#unprovedDecision(proposal);
    }
  }

  /**
   * @param {string} proposal
   * @returns {Promise<Decision | undefined>}
   */
  async #unprovedDecision(proposal) {
    if (!this.acceptUncertified) {
      throw new Undecided(NO_COMMITTEE);
    }
    const found = await this.get(`/proposals/${encodeURIComponent(proposal)}`);
    return UNDECIDED.includes(found.status) ? undefined : {
      certificate: '',
      statement: { proposal, outcome: found.outcome ?? found.status, unproved: true },
      document: await this.get(pathOf(proposal, 'document')),
      result: found.voting_opened_at ? (await this.get(pathOf(proposal, 'results'))).full_result : undefined,
    };
  }

  /**
   * @param {string} proposal
   * @returns {Promise<Decision>}
   */
  async #decision(proposal) {
    const certificate = await this.#read(pathOf(proposal, 'certificate'));
    const document = await this.#read(pathOf(proposal, 'document'));
    const said = agreed(certificate);
    /** @type {Members} */
    const file = { certificate };
    if (await sha256(document) === said.statement.proposal_digest || !document.includes(ERASED_TITLE)) {
      file.document = document;
    }
    const results = 'voting' in said.statement ? await this.get(pathOf(proposal, 'results')) : {};
    if (results.full_result) {
      file.result = canonical(results.full_result);
    }
    const changes = said.epoch === '0' ? [] : await this.#committeeChanges();
    const decision = await verify(canonical(file), this.#trusted(), changes);
    if (decision.statement.proposal !== proposal) {
      throw new Invalid(`the certificate of ${proposal} belongs to ${decision.statement.proposal}`);
    }
    return decision;
  }

  /**
   * Reads what a voter needs. Nodes have another path for secret votes, since older clients cannot encrypt.
   * @param {string} proposal
   */
  async #voting(proposal) {
    try {
      return await this.get(pathOf(proposal, 'voting'));
    } catch (error) {
      if (!(error instanceof Refused) || error.code !== 'secret_vote') {
        throw error;
      }
      return this.get(pathOf(proposal, 'secret-ballot'));
    }
  }

  #knowsCommittee() {
    return Boolean(this.genesis && JSON.parse(this.genesis).committee?.length);
  }

  /**
   * Returns the seats of an epoch. Without a genesis document that names a committee, the node is believed.
   * @param {number} epoch
   * @returns {Promise<Members[]>}
   */
  async #seats(epoch) {
    if (!this.#knowsCommittee()) {
      return (await this.get(`/committee?epoch=${epoch}`)).members;
    }
    const committees = await walk(this.genesis, epoch === 0 ? [] : await this.#committeeChanges());
    const committee = committees[epoch];
    if (!committee) {
      throw new Invalid(`nothing proves the committee of epoch ${epoch}, which has made the key of this vote`);
    }
    return committee.seats;
  }

  /** Returns the certificates that decided later committees. */
  async #committeeChanges() {
    const found = [];
    for (let { epoch } = await this.get('/committee'); epoch > 0; epoch -= 1) {
      const { certificate } = await this.get(`/committee?epoch=${epoch}`);
      if (certificate) {
        found.push(certificate);
      }
    }
    if (found.length) {
      return found;
    }
    // Nodes of version 0.3 and older do not send these certificates with the committee.
    for await (const change of this.each('/proposals?type=configuration_change', 'proposals')) {
      if (change.certified) {
        found.push(await this.#read(pathOf(change.proposal_id, 'certificate')));
      }
    }
    return found.filter((certificate) => 'next_committee' in agreed(certificate).statement);
  }

  /**
   * Returns the agents that have approved, verified by the committee's certificate and their own signatures.
   * @param {Asked} asked
   */
  async #approved(asked) {
    const document = JSON.parse(asked.document);
    const { certificate, committee_changes, ballots } = await this.get(pathOf(asked.id, 'bundle'));
    const proof = canonical({ certificate, committee_changes, document: asked.document });
    const { statement } = await verify(proof, this.#trusted());
    const digest = await votingDigest(asked.document, await this.get(pathOf(asked.id, 'terms')));
    const approved = (await approvers(ballots, digest, this.genesis)).filter((id) => document.electorate.includes(id));
    const isThis = statement.outcome === 'approved' && statement.proposal === asked.id;
    if (!isThis || approved.length < Number(document.quorum.split('/')[0])) {
      throw new Invalid(`the node shows ${asked.id} as approved, but the proof does not`);
    }
    return approved.sort();
  }

  // Sending requests

  /** @param {string} path */
  async #read(path) {
    return this.#ask({ method: 'GET', path });
  }

  /**
   * Asks one node after the other until `takers` of them have answered, and returns the last answer.
   * @param {Request} request
   * @param {number} takers
   * @returns {Promise<string>}
   */
  async #ask(request, takers = 1) {
    const needed = Math.min(takers, this.#nodes.length);
    const end = now() + this.timeoutS;
    let isInDoubt = false;
    for (;;) {
      /** @type {Record<string, string>} */
      const tried = {};
      let pauseS = PAUSE_S;
      let taken = 0;
      for (const [place, node] of this.#nodes.entries()) {
        // The remaining time is divided among this node and those that may have to be asked after it.
        const shareS = this.timeoutS ? (end - now()) / (this.#nodes.length - place) : ANSWER_S;
        const answer = await this.#exchange(node, request, Math.min(Math.max(shareS, ANSWER_MIN_S), ANSWER_S));
        const { status, text } = answer;
        if (!AGAIN.includes(status)) {
          // The node that served last is asked first.
          this.#nodes = [node, ...this.#nodes.filter((other) => other !== node)];
          if (status >= 300) {
            throw new Refused(problemOf(status, text));
          }
          taken += 1;
          isInDoubt = true;
          if (taken === needed) {
            return text;
          }
          continue;
        }
        pauseS = answer.pauseS;
        isInDoubt ||= IN_DOUBT.includes(status);
        const { detail, code } = problemOf(status, text);
        tried[node] = code ? `${detail} [${code}]` : detail;
      }
      // If no node has ever answered, the addresses are probably wrong, so there is no other attempt.
      if (!(this.#hasServed || isInDoubt) || now() + pauseS > end) {
        throw isInDoubt && request.method !== 'GET' ? new Unanswered(request, tried) : new Unserved(tried);
      }
      await sleep(pauseS);
    }
  }

  /**
   * Sends a request to a node, and returns the status, the text, and the pause before the next attempt.
   *
   * A request that could not be sent had no effect. One that was sent and not answered may have had one, as with
   * status 504.
   * @param {string} node
   * @param {Request} request
   * @param {number} limitS
   */
  async #exchange(node, { method, path, body }, limitS) {
    try {
      const headers = { ...this.#headers, ...(body ? { 'content-type': 'application/json' } : {}) };
      const signal = AbortSignal.timeout(Math.ceil(limitS * 1000));
      const answer = await this.#fetch(`${node}${BASE}${path}`, { method, body, headers, signal, cache: 'no-store' });
      const text = await answer.text();
      this.#hasServed = true;
      return { status: answer.status, text, pauseS: Number(answer.headers.get('retry-after')) || PAUSE_S };
    } catch (error) {
      const { cause = error } = /** @type {{ cause?: any }} */ (error);
      const text = (cause.message || cause.code || String(error)) + aboutProxy(node);
      return { status: UNSENT.includes(cause.code) ? AWAY : 504, text, pauseS: PAUSE_S };
    }
  }
}

/**
 * Returns a hint if the environment names a proxy that Node ignores.
 * @param {string} node
 */
function aboutProxy(node) {
  const { env = {} } = /** @type {any} */ (globalThis).process ?? {};
  const isIgnored = (env.HTTPS_PROXY || env.https_proxy) && !env.NODE_USE_ENV_PROXY;
  return isIgnored && node.startsWith('https:') ? '; Node uses HTTPS_PROXY only with NODE_USE_ENV_PROXY=1' : '';
}

/**
 * Returns the items of an array, or of a text that separates them by commas.
 * @param {string | readonly string[]} given
 */
const listed = (given) => (typeof given === 'string' ? given.split(',') : given).map((part) => part.trim());

/**
 * Returns whether the author has asked for encrypted ballots.
 * @param {Members} document
 */
const isSecret = ({ metadata }) => metadata?.aegis?.results === 'secret';

/**
 * @param {string} proposal
 * @param {string} part
 */
const pathOf = (proposal, part) => `/proposals/${encodeURIComponent(proposal)}/${part}`;

/**
 * Returns the problem document (RFC 9457) of a node, or one made from the answer of a proxy in front of it.
 * @param {number} status
 * @param {string} text
 * @returns {Members}
 */
function problemOf(status, text) {
  try {
    return { status, detail: text, ...JSON.parse(text) };
  } catch {
    return { status, detail: text };
  }
}
