// Reading, voting and proposing, and the requests to the nodes.

import { Credential } from './credentials.js';
import { nodesOf } from './endpoints.js';
import { Invalid, Mismatch, Refused, Unanswered, Undecided, Unserved } from './errors.js';
import { checkJointKey, encryptAnswer } from './secret.js';
import { canonical, readUnverified, sha256, toHex, votingDigest } from './signing.js';
import { agreed, decisionOf, isInTree, verifyRound, walk } from './verifying.js';
import { withZoneOffsets } from './zones.js';

const BASE = '/api/v1/consensus';
// The longest time for which a node may delay its answer until there is news.
const NEWS_S = 10;
// The time between requests that a node answers at once doubles from the first value to the second.
const FIRST_PAUSE_S = 0.02;
const PAUSE_S = 0.5;
const UNDECIDED = ['draft', 'review', 'voting', 'halted', 'escalated', 'appealed'];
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
// Proxies do not say whether a write may take effect. After these statuses it may.
const IN_DOUBT = [500, 502, 504];
// With these error codes Node.js says that no request was sent. Browsers do not say so.
const UNSENT = ['ECONNREFUSED', 'EHOSTUNREACH', 'ENETUNREACH', 'ENOTFOUND', 'EAI_AGAIN', 'UND_ERR_CONNECT_TIMEOUT'];

const SIDES = ['for', 'against', 'abstain', 'approve', 'reject'];
/**
 * The member of a ballot that contains the answer, for each method that takes several options.
 * @type {Record<string, string>}
 */
const SEVERAL = { approval: 'approvals', budget: 'approvals', ranked_choice: 'ranking', condorcet: 'ranking' };
// An erased document has this member, and no longer has the digest that was certified.
const ERASED_TITLE = '"title":"(erased)"';

const UNREVIEWED = 'secret votes are an experiment, and their proofs are not yet reviewed';
const UNVERIFIED_COMMITTEE = 'the node could name a key with which it can read your choice; give the client a `genesis` '
  + "document that names a committee, or take the node's word with acceptUncertified: true";
export const NO_COMMITTEE = "this cluster has no committee, so nothing proves its decisions; to take the nodes' word, create the "
  + 'client with acceptUncertified: true';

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

export const now = () => Date.now() / 1000;
/** @param {number} seconds */
export const sleep = (seconds) => new Promise((done) => { setTimeout(done, seconds * 1000); });

/**
 * Rejects as soon as the signal is aborted. Only for steps that change nothing.
 * @template T
 * @param {Promise<T>} step
 * @param {AbortSignal} [signal]
 * @returns {Promise<T>}
 */
export const unlessAborted = (step, signal) => new Promise((resolve, reject) => {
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
 * Adds the fields that a document lacks. A node may name a threshold only where the ledger refuses a low one.
 * @param {string} text
 * @param {Members} needs
 */
function withNeeds(text, needs) {
  const document = JSON.parse(text);
  const isProtected = (document.category ?? 'standard') !== 'standard';
  const fields = isProtected ? ['max_rounds', 'consensus_threshold'] : ['max_rounds'];
  const added = fields.filter((field) => field in needs).map((field) => [field, document[field] ?? needs[field]]);
  if (needs.tie) {
    added.push(['metadata', { ...document.metadata, aegis: { tie: 'undecided', ...document.metadata?.aegis } }]);
  }
  return added.length ? canonical({ ...document, ...Object.fromEntries(added) }) : text;
}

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
 * Replaces the salt of a document with that of an earlier proposal, which may have none.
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
 * @typedef {{
 *   genesis?: string, token?: string, timeoutS?: number, acceptUncertified?: boolean, plainHttp?: string | readonly string[],
 *   fetch?: (url: string, options: RequestInit) => Promise<Response>,
 * }} Options
 */

/** The part of `Client` that pages need. */
export class BaseClient {
  /**
   * @type {string[]}
   * @protected
   */
  _nodes;
  /** @protected */
  _credential;
  /** @type {(url: string, options: RequestInit) => Promise<Response>} */
  #fetch;
  #hasServed = false;
  #cluster = '';

  /**
   * @param {string | readonly string[]} endpoints
   * @param {string} [agent]
   * @param {Key} [key]
   * @param {Options} [options]
   */
  constructor(endpoints, agent = '', key = undefined, options = {}) {
    const { genesis = '', token, plainHttp, timeoutS = 30 } = options;
    this.agent = agent;
    this.key = key;
    this.genesis = genesis;
    this.timeoutS = timeoutS;
    this.acceptUncertified = options.acceptUncertified ?? false;
    this.#fetch = options.fetch ?? ((url, request) => fetch(url, request));
    this._nodes = nodesOf(endpoints);
    this._credential = new Credential(this._nodes, { token, agent, key, plainHttp });
  }

  // Reading

  /**
   * Reads a path of the API, for example `/status`. `/openapi.json` lists all paths.
   * @param {string} path
   * @returns {Promise<any>}
   */
  async get(path) {
    return JSON.parse(await this._read(path));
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
    const { document, terms, ballot, salts_reasons: salts, reason_chars: reasonChars } = voting;
    const digest = await votingDigest(document, terms);
    const isHere = !this.genesis || ballot.aud === await this._id();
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
    return { id: proposal, document: JSON.parse(document), terms, ballot, salts, reasonChars };
  }

  /**
   * Reads the policy that this agent's space uses for a category. It is one node's word.
   * @param {string} [category]
   * @returns {Promise<Members | undefined>}
   */
  async policy(category = 'standard') {
    const chosen = (await this._space())?.policies[category];
    const { policies } = /** @type {{ policies: Members[] }} */ (await this.get('/policies'));
    return policies.find(({ name, categories }) => (chosen ? name === chosen : categories.includes(category)));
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
    const decision = await this._waitFor(withinS, signal, async (waitS) => {
      const known = await this.#lastDecision(proposal);
      if (known || !waitS) {
        return known;
      }
      await this._awaitNews(pathOf(proposal, `results?wait=${waitS}s`));
      return this.#lastDecision(proposal);
    });
    if (!decision) {
      throw new Undecided(`${proposal} was not decided within ${withinS} s`);
    }
    return decision;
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
    return last === signature && isInTree(signature, await this.get(`${path}/proof`), statement.ballots_root);
  }

  // Taking part

  /**
   * Votes on a proposal, and returns the vote's id. If the policy allows it, you can vote again, and the last vote
   * counts.
   *
   * An answer is `for`, `against`, `abstain` or an option; or an array of options, which are approved or ranked
   * depending on the method (options with the same rank are in an array of their own); or the credits for each
   * option. With the method `confidence_weighted`, a vote can cost reputation if its `reason` is shorter than the
   * proposal's `reasonChars` say. The default `confidence` is 1, or 0.99 if the reason is too short for 1.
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
      if (!this._knowsCommittee() && !this.acceptUncertified) {
        throw new TypeError(UNVERIFIED_COMMITTEE);
      }
      const { encrypted, code } = await encryptAnswer(proposal, this.agent, answer);
      const id = await this.voteEncrypted(proposal, encrypted);
      return secret ? { id, code: code.slice(0, SHORT_CODE_CHARS), note: UNREVIEWED } : id;
    }
    if (secret) {
      throw new Mismatch(`the node shows ${proposal.id} as an open vote, so nothing was signed`);
    }
    const needed = proposal.reasonChars;
    const { length } = [...(reason ?? '').trim()];
    const confidence = given ?? (needed && length < needed.min_if_sure ? 0.99 : 1);
    if (needed && length < needed.min) {
      console.warn(`in this vote, a reason below ${needed.min} characters can cost reputation`);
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
    return (await this._sendSigned('/votes', 'aegis-vote+jws', claims, body)).vote_id;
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
    return (await this._sendSigned('/votes', 'aegis-vote+jws', claims, { proposal_id: id })).vote_id;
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
   * With the method `confidence_weighted`, the node may ask for a `consensus_threshold` and `max_rounds` that keep the
   * threshold in every round. This adds them, unless the document has them. If the amount is in a tier, this adds the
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
    const aegis = { ...metadata?.aegis, ...Object.fromEntries(chosen), ...(secret && { results: 'secret' }) };
    const written = secret || chosen.length ? { ...metadata, aegis } : metadata;
    const asked = written ? { ...document, metadata: written } : document;
    const zoned = typeof metadata?.aegis?.time_zone === 'string' ? withZoneOffsets(asked) : asked;
    const proposed = exact
      ? this.#proposeCompleted('/proposals', await this._written(zoned), name, true)
      : this._proposeInTier('/proposals', zoned, name);
    return (await proposed).id;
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
    const claims = { aud: await this._id(), command: 'act', digest };
    return this._sendSigned(route, 'aegis-command+jws', claims, members);
  }

  /**
   * Signs a step of a proposal, like `open` or `cancel`, and returns the proposal's new status.
   * @param {string} proposal
   * @param {string} step
   * @returns {Promise<string>}
   */
  async step(proposal, step) {
    const claims = { aud: await this._id(), command: step, proposal };
    return (await this._sendSigned(pathOf(proposal, step), 'aegis-command+jws', claims, {})).status;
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
   * @protected
   */
  async _sendSigned(route, typ, claims, body, takers = 1) {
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
   * @protected
   */
  async _written(unsalted) {
    const metadata = unsalted.metadata ?? {};
    const isObject = typeof metadata === 'object' && !Array.isArray(metadata);
    const document = isObject ? { ...unsalted, metadata: { salt: drawSalt(), ...metadata } } : unsalted;
    const space = await this._space();
    return canonical(space ? { space: space.id, ...document } : document);
  }

  /**
   * The agent's space, or `undefined` for `default`.
   * @returns {Promise<Members | undefined>}
   * @protected
   */
  async _space() {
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
   * Submits a document. If the cluster says that its tier needs more, adds that and submits it again.
   * @param {string} path
   * @param {Members} members
   * @param {string} name
   * @param {boolean} [finds]
   * @returns {Promise<Asked>}
   * @protected
   */
  async _proposeInTier(path, members, name, finds = true) {
    const document = await this._written(members);
    try {
      return await this.#proposeCompleted(path, document, name, finds);
    } catch (error) {
      const raised = error instanceof Refused ? withTier(document, error.problem.tier?.needs ?? {}) : document;
      if (raised === document) {
        throw error;
      }
      return this.#proposeCompleted(path, raised, name && await sha256(`${name}/tier`), finds);
    }
  }

  /**
   * Submits a document. If the node says that it lacks fields, adds them and submits it again.
   * @param {string} path
   * @param {string} document
   * @param {string} name
   * @param {boolean} finds
   * @returns {Promise<Asked>}
   */
  async #proposeCompleted(path, document, name, finds) {
    try {
      return { id: await this._propose(path, document, name, finds), document };
    } catch (error) {
      const completed = error instanceof Refused ? withNeeds(document, error.problem.needs ?? {}) : document;
      if (completed === document) {
        throw error;
      }
      return { id: await this._propose(path, completed, name, finds), document: completed };
    }
  }

  /**
   * @param {string} path
   * @param {string} document
   * @param {string} name
   * @param {boolean} [finds] whether to return an earlier proposal that has this name and this document
   * @returns {Promise<string>}
   * @protected
   */
  async _propose(path, document, name, finds = true) {
    const digest = await sha256(document);
    const claims = { aud: await this._id(), digest, ...(name ? { jti: name } : {}) };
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

  // Waiting

  /**
   * Repeats `attempt` until it returns something, or the time is over. It gets the seconds for which a node may delay
   * its answer (long polling).
   * @template T
   * @param {number} withinS
   * @param {AbortSignal | undefined} signal
   * @param {(waitS: number) => Promise<T | undefined>} attempt
   * @returns {Promise<T | undefined>}
   */
  async _waitFor(withinS, signal, attempt) {
    const [end, newsS] = [now() + withinS, this._newsS()];
    for (let intervalS = 0; ;) {
      const asked = now();
      const found = await unlessAborted(attempt(Math.floor(Math.max(0, Math.min(newsS, end - asked)))), signal);
      if (found || now() >= end) {
        return found;
      }
      const wasHeld = newsS > 0 && now() - asked >= newsS;
      intervalS = wasHeld ? 0 : Math.min(Math.max(2 * intervalS, FIRST_PAUSE_S), PAUSE_S);
      await unlessAborted(sleep(Math.max(0, Math.min(asked + intervalS, end) - now())), signal);
    }
  }

  /**
   * Sends a long poll whose answer is not needed. If it is refused, the next read says why.
   * @param {string} path
   */
  async _awaitNews(path) {
    await this._read(path).catch((error) => {
      if (!(error instanceof Refused)) {
        throw error;
      }
    });
  }

  /**
   * Returns how long a node may wait for news. This must be less than the time that each node has to answer.
   * @protected
   */
  _newsS() {
    return Math.floor(Math.min(NEWS_S, this.timeoutS / (this._nodes.length + 1)));
  }

  // Verifying

  /**
   * Returns the cluster's id.
   * @protected
   */
  async _id() {
    this.#cluster ||= await sha256(this.genesis || await this._read('/genesis'));
    return this.#cluster;
  }

  /** @protected */
  _trusted() {
    if (!this.genesis) {
      throw new TypeError('to verify decisions, the client needs the genesis document from somebody you trust');
    }
    return this.genesis;
  }

  /**
   * Returns the committees that administrators have appointed. Pages accept none.
   * @returns {Promise<import('./verifying.js').Founded[]>}
   * @protected
   */
  async _founded() {
    return [];
  }

  /**
   * If the genesis document names a committee, no node can deny it.
   * @protected
   */
  async _hasCommittee() {
    return this._knowsCommittee() || Boolean((await this.get('/status')).committee);
  }

  /** @protected */
  async _believesNodes() {
    return this.acceptUncertified && !await this._hasCommittee();
  }

  /**
   * Returns the decision after which no further round follows, if there is one yet.
   * @param {string} proposal
   * @returns {Promise<Decision | undefined>}
   */
  async #lastDecision(proposal) {
    try {
      const { decision, results } = await this.#decision(proposal);
      const { statement } = decision;
      const { pending, conflict } = statement.outcome === 'approved' ? results : {};
      if ('next_round' in statement || statement.outcome === 'contested' || pending) {
        return undefined;
      }
      return conflict ? decisionOf({ ...decision, conflict }) : decision;
    } catch (error) {
      if (!(error instanceof Refused) || error.code !== 'not_certified') {
        throw error;
      }
      return await this._hasCommittee() ? undefined : this.#unprovedDecision(proposal);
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
    return UNDECIDED.includes(found.status) ? undefined : decisionOf({
      certificate: '',
      statement: { proposal, outcome: found.outcome ?? found.status, unproved: true },
      document: await this.get(pathOf(proposal, 'document')),
      result: found.voting_opened_at ? (await this.get(pathOf(proposal, 'results'))).full_result : undefined,
      ...(found.conflict && { conflict: found.conflict }),
    });
  }

  /**
   * Returns the last certified decision, and the node's results.
   * @param {string} proposal
   * @returns {Promise<{ decision: Decision, results: Members }>}
   */
  async #decision(proposal) {
    const certificate = await this._read(pathOf(proposal, 'certificate'));
    const said = agreed(certificate);
    /** @type {Members | Promise<Members>} */
    const asked = 'voting' in said.statement ? this.get(pathOf(proposal, 'results')) : {};
    const [document, results] = await Promise.all([this._read(pathOf(proposal, 'document')), asked]);
    /** @type {Members} */
    const file = { certificate };
    if (await sha256(document) === said.statement.proposal_digest || !document.includes(ERASED_TITLE)) {
      file.document = document;
    }
    if (results.full_result) {
      file.result = canonical(results.full_result);
    }
    const changes = said.epoch === '0' ? [] : await this.#committeeChanges();
    const decision = await verifyRound(canonical(file), this._trusted(), changes, await this._founded());
    if (decision.statement.proposal !== proposal) {
      throw new Invalid(`the certificate of ${proposal} belongs to ${decision.statement.proposal}`);
    }
    return { decision, results };
  }

  /**
   * Reads what a voter needs. Secret votes have a path of their own.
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

  /** @protected */
  _knowsCommittee() {
    return Boolean(this.genesis && JSON.parse(this.genesis).committee?.length);
  }

  /**
   * Returns the seats of an epoch. Without a genesis document that names a committee, the node is believed.
   * @param {number} epoch
   * @returns {Promise<Members[]>}
   */
  async #seats(epoch) {
    if (!this._knowsCommittee()) {
      return (await this.get(`/committee?epoch=${epoch}`)).members;
    }
    const committees = await walk(this.genesis, epoch === 0 ? [] : await this.#committeeChanges(), await this._founded());
    const committee = committees[epoch];
    if (!committee?.seats.length) {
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
    return found;
  }

  // Sending requests

  /**
   * @param {string} path
   * @param {string} [only] the node to ask, once
   * @protected
   */
  async _read(path, only) {
    return this.#ask({ method: 'GET', path }, 1, only);
  }

  /**
   * Sends a request, and once more with a new read pass if the node has asked for a credential.
   * @param {Request} request
   * @param {number} takers
   * @param {string} [only]
   * @returns {Promise<string>}
   */
  async #ask(request, takers = 1, only = undefined) {
    try {
      return await this.#askInTurn(request, takers, only);
    } catch (error) {
      const needsPass = error instanceof Refused && error.status === 401 && request.path !== '/genesis';
      if (!needsPass || !await this._credential.renew(() => this._id())) {
        throw error;
      }
      return this.#askInTurn(request, takers, only);
    }
  }

  /**
   * Asks one node after the other until `takers` of them have answered, and returns the last answer.
   * @param {Request} request
   * @param {number} takers
   * @param {string} [only]
   * @returns {Promise<string>}
   */
  async #askInTurn(request, takers, only) {
    const needed = Math.min(takers, this._nodes.length);
    const end = now() + this.timeoutS;
    let isInDoubt = false;
    for (;;) {
      /** @type {Record<string, string>} */
      const tried = {};
      let pauseS = PAUSE_S;
      let taken = 0;
      for (const [place, node] of (only ? [only] : this._nodes).entries()) {
        // The remaining time is divided among this node and those that may have to be asked after it.
        const shareS = this.timeoutS ? (end - now()) / (this._nodes.length - place) : ANSWER_S;
        const answer = await this.#exchange(node, request, Math.min(Math.max(shareS, ANSWER_MIN_S), ANSWER_S));
        const { status, text } = answer;
        if (!AGAIN.includes(status)) {
          // The node that served last is asked first.
          this._nodes = [node, ...this._nodes.filter((other) => other !== node)];
          if (status >= 300) {
            const problem = problemOf(status, text);
            throw new Refused(isInDoubt && request.method !== 'GET' ? afterDoubt(problem) : problem);
          }
          taken += 1;
          isInDoubt = true;
          if (taken === needed) {
            return text;
          }
          continue;
        }
        pauseS = answer.pauseS;
        const { detail, code, reason, may_take_effect: mayTakeEffect } = problemOf(status, text);
        isInDoubt ||= mayTakeEffect ?? (IN_DOUBT.includes(status) || reason === 'ballot_held');
        tried[node] = code ? `${detail} [${code}]` : detail;
      }
      // If no node has ever answered, the addresses are probably wrong, so there is no other attempt.
      if (only || !(this.#hasServed || isInDoubt) || now() + pauseS > end) {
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
      const headers = { ...this._credential.headers(), ...(body ? { 'content-type': 'application/json' } : {}) };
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
 * A refusal speaks only of the last attempt. A token, for example, can end between two.
 * @param {Record<string, any>} problem
 */
function afterDoubt(problem) {
  const detail = `an earlier attempt may still take effect. The last one: ${problem.detail}`;
  return { ...problem, may_take_effect: true, detail };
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
 * Returns whether the author has asked for encrypted ballots.
 * @param {Members} document
 */
const isSecret = ({ metadata }) => metadata?.aegis?.results === 'secret';

/**
 * @param {string} proposal
 * @param {string} part
 */
export const pathOf = (proposal, part) => `/proposals/${encodeURIComponent(proposal)}/${part}`;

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
