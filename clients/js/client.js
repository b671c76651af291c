// The client: its base, verdicts, parameters, and the requests for approvals and signatures.

import { BaseClient, NO_COMMITTEE, now, pathOf } from './base.js';
import { listed } from './endpoints.js';
import { AlreadyUsed, Invalid, Mismatch, NotApproved, Pending, Refused, Undecided, Unserved } from './errors.js';
import { feed } from './feed.js';
import { foundedBy, newestSeats } from './foundings.js';
import { ParameterReader, isUnknownParameter, parameterPath } from './parameters.js';
import { isOwn, isRequestFor, runOf } from './requests.js';
import { Rotation } from './rotation.js';
import { canonical, sha256, votingDigest } from './signing.js';
import { readAsMember, spaceId } from './spaces.js';
import { expecting, verifyVerdict } from './verdicts.js';
import { approvers, verifyRound } from './verifying.js';

const DAY_S = 86_400;
const NOT_APPROVED = ['rejected', 'no_quorum', 'no_consensus', 'expired', 'cancelled'];
// The cluster keeps the `jti` of a refused request too, so a name has several.
const ATTEMPTS_MAX = 20;
const TITLE_CHARS_MAX = 200;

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
export class Client extends BaseClient {
  #foundings;
  /** @type {Map<string, import('./parameters.js').Place>} */
  #seenParameters = new Map();

  /**
   * @param {string | readonly string[]} endpoints
   * @param {string} [agent]
   * @param {import('./signing.js').Key} [key]
   * @param {import('./base.js').Options & { foundings?: readonly string[] }} [options]
   */
  constructor(endpoints, agent = '', key = undefined, options = {}) {
    super(endpoints, agent, key, options);
    this.#foundings = options.foundings ?? [];
    if (this.#foundings.length) {
      this._trusted();
    }
  }

  /**
   * Waits until a proposal has ended for good, and verifies its verdict. With `content`, it returns only for the
   * expected yes.
   * @param {string} proposal
   * @param {number} withinS
   * @param {import('./verdicts.js').Expectation & { signal?: AbortSignal }} [options]
   * @returns {Promise<import('./verdicts.js').Verdict>}
   */
  async verdict(proposal, withinS, { signal, ...expected } = {}) {
    const [meet, founded, genesis] = [expecting(expected), await this._founded(), await this.#genesisForVerdicts()];
    const text = await this._waitFor(withinS, signal, async (waitS) => {
      try {
        return await this._read(pathOf(proposal, `verdict?wait=${waitS}s`));
      } catch (error) {
        if (!(error instanceof Refused) || error.code !== 'not_final') {
          throw error;
        }
        return undefined;
      }
    });
    if (!text) {
      throw new Undecided(`${proposal} got no verdict within ${withinS} s`);
    }
    const verdict = await verifyVerdict(text, genesis, founded, this.acceptUncertified);
    if (verdict.statement.proposal !== proposal) {
      throw new Invalid(`the verdict of ${proposal} belongs to ${verdict.statement.proposal}`);
    }
    return meet(verdict);
  }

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
  async* verdicts(cursor = '', { space, signal, allowErased = false } = {}) {
    for await (const verdict of feed(this.#rotation(signal), await this.#trustedSpace(space), cursor, allowErased)) {
      signal?.throwIfAborted();
      yield verdict;
    }
  }

  /**
   * Reads a parameter, and verifies that a vote has set it. It waits for the proof for `timeoutS`.
   *
   * The proof does not show that the version is the newest, but this client never goes back to an earlier one.
   * @param {string} name
   * @param {SpaceOptions} [options]
   * @returns {Promise<Parameter>}
   */
  async parameter(name, options = {}) {
    return (await this.#parameterReader(name, options)).present(this.timeoutS);
  }

  /**
   * Like `parameter`, and then returns later versions without an end. It can skip some. It waits while the parameter was
   * never set, and while no node answers.
   * @param {string} name
   * @param {SpaceOptions} [options]
   * @returns {AsyncGenerator<Parameter, void, void>}
   */
  async* watchParameter(name, options = {}) {
    yield* (await this.#parameterReader(name, options)).versions();
  }

  /**
   * Lists the parameters by name. It is one node's word.
   * @param {{ space?: string }} [options]
   */
  parameters({ space } = {}) {
    return this.each(`/parameters?space=${spaceId(this.agent, space)}`, 'parameters');
  }

  /**
   * Lists all versions of a parameter, oldest first. It is one node's word.
   * @param {string} name
   * @param {{ space?: string }} [options]
   */
  parameterHistory(name, { space } = {}) {
    return this.each(parameterPath(name, spaceId(this.agent, space), '/history'), 'versions');
  }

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
  async proposeParameters(values, { ifVersions = {}, overwrite = false, title, description, periodS } = {}) {
    // Throws for `undefined`, which would silently leave a parameter out.
    canonical([...Object.values(values), ...Object.values(ifVersions)]);
    const names = Object.keys(values);
    const unchanged = overwrite ? [] : names.filter((name) => !Object.hasOwn(ifVersions, name));
    const present = await Promise.all(unchanged.map(async (name) => [name, await this.#reportedVersion(name)]));
    const versions = [...present, ...Object.entries(ifVersions)];
    const content = {
      parameters: values, ...(versions.length && { if_versions: Object.fromEntries(versions) }), ...(overwrite && { overwrite }),
    };
    title ||= `Change ${names.join(', ')}`.slice(0, TITLE_CHARS_MAX);
    return this.propose({
      type: 'configuration_change', title, description: description || title, content, voting_period_s: periodS, open: true,
    });
  }

  /**
   * The ledger checks the condition, so the answer needs no proof.
   * @param {string} name
   * @returns {Promise<number>}
   */
  async #reportedVersion(name) {
    try {
      return (await this.get(parameterPath(name, spaceId(this.agent)))).parameter.version;
    } catch (error) {
      if (!isUnknownParameter(error)) {
        throw error;
      }
      return 0;
    }
  }

  /**
   * @param {string} name
   * @param {SpaceOptions} options
   */
  async #parameterReader(name, { space, signal }) {
    return new ParameterReader(this.#rotation(signal), await this.#trustedSpace(space), name, this.#seenParameters);
  }

  /** @param {AbortSignal} [signal] */
  #rotation(signal) {
    return new Rotation(this._nodes, (path, node) => this._read(path, node), this._newsS(), signal);
  }

  /** @param {string} [space] */
  async #trustedSpace(space) {
    const [id, genesis] = [spaceId(this.agent, space), await this.#genesisForVerdicts()];
    return { id, genesis, founded: await this._founded(), acceptUncertified: this.acceptUncertified };
  }

  async #genesisForVerdicts() {
    return !this.genesis && await this._believesNodes() ? this._read('/genesis') : this._trusted();
  }

  /**
   * @param {string} path
   * @param {string} [only]
   * @protected
   */
  async _read(path, only) {
    if (path !== '/genesis') {
      await readAsMember(this._credential, this.agent, () => this._id());
    }
    return super._read(path, only);
  }

  /** @protected */
  _founded() {
    return foundedBy(this.#foundings, this.genesis);
  }

  /** @protected */
  _knowsCommittee() {
    return this.#foundings.length > 0 || super._knowsCommittee();
  }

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
  async askApproval(title, action, of = [], need = 0, withinS = 1800, {
    reason = '', rule = '', name = '', lookbackS = Infinity, usableS = 0, fingerprint = '',
  } = {}) {
    const electorate = of.length ? listed(of) : [];
    const { size } = new Set(electorate);
    if (rule && (size || need)) {
      throw new RangeError('with a rule, leave out `of` and `need`: the rule determines both');
    }
    if (!rule && (size < electorate.length || need < 1 || need > size)) {
      throw new RangeError(`${need} of ${size} cannot approve; name enough agents, each of them once`);
    }
    // Throws for values that cannot be signed, before any node is asked.
    canonical(action);
    if (!await this._believesNodes()) {
      this._trusted();
      if (!await this._hasCommittee()) {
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
    if (usableS) {
      const until = new Date(Math.floor(now() + withinS + usableS) * 1000).toISOString();
      asked.metadata = { ...asked.metadata, aegis: { ...asked.metadata?.aegis, use_until: until } };
    }
    if (fingerprint) {
      asked.metadata = { ...asked.metadata, fingerprint };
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
      : this._proposeInTier('/approvals', document, '');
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
      const id = (await this.newestRequest((found) => found.metadata.name === name, lookbackS, name))?.proposal_id;
      if (id) {
        const text = await this._read(pathOf(id, 'document'));
        if (!isRequestFor(JSON.parse(text), document)) {
          throw new RangeError(`${id} has the name '${name}', but another action or other approvers`);
        }
        if (!await isOwn(this.key, JSON.parse(text))) {
          throw new RangeError(`${id} has the name '${name}', but was not made with this client's key`);
        }
        return { id, document: text };
      }
      try {
        return await this._proposeInTier('/approvals', document, await sha256(`approval/${name}/${attempt}`), false);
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
   * @param {string} [name] lets the node search for this name or fingerprint
   * @returns {Promise<Members | undefined>}
   */
  async newestRequest(fits, lookbackS, name) {
    const query = new URLSearchParams({
      type: 'approval', author: this.agent, limit: name ? '1' : '200', ...(name && { name }),
      ...(name && lookbackS < Infinity && { within_s: `${Math.ceil(lookbackS)}` }),
    });
    for await (const found of this.each(`/proposals?${`${query}`.replaceAll('+', '%20')}`, 'proposals')) {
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
    if (!this.acceptUncertified && !await this._hasCommittee()) {
      throw new Refused({ status: 409, code: 'not_certified', detail: NO_COMMITTEE });
    }
    const patienceS = withinS ?? JSON.parse(asked.document).voting_period_s + this.timeoutS;
    if (!await this._waitFor(patienceS, signal, (waitS) => this.#isGiven(asked, waitS))) {
      throw new Pending(asked.id);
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
    if (approval.status === 'used') {
      throw new AlreadyUsed(approval);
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
    const isProved = !await this._believesNodes();
    const approved = isProved ? await this.#approved(asked) : (await this.get(`/approvals/${asked.id}`)).approved_by.sort();
    const order = { aud: await this._id(), command: 'execute', proposal: asked.id };
    signal?.throwIfAborted();
    await this._sendSigned(`/approvals/${asked.id}/use`, 'aegis-command+jws', order, {}, this.#confirmations());
    return Object.defineProperty(approved, 'isProved', { value: isProved });
  }

  /** A dishonest node could let an action run twice, so an honest node has to confirm the use. */
  #confirmations() {
    if (!this._knowsCommittee()) {
      return 1;
    }
    const seats = newestSeats(this.#foundings) ?? JSON.parse(this.genesis).committee;
    return Math.floor((seats.length - 1) / 3) + 1;
  }

  /** Returns how many more endpoints the client needs, so that an honest node confirms the use of an approval. */
  missingNodes() {
    return Math.max(0, this.#confirmations() - this._nodes.length);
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
    const space = encodeURIComponent((await this._space())?.name ?? 'default');
    // This node may lie, but all nodes compare a request with the signer that it names.
    const found = await this.get(`/signers/${encodeURIComponent(signer)}?space=${space}`);
    const { category, need } = found.definition;
    const others = found.voters.filter((/** @type {string} */ voter) => voter !== this.agent);
    const run = await sha256(runSecret || crypto.getRandomValues(new Uint8Array(32)));
    const terms = category ? { type: 'decision', category, electorate: found.voters, content: { sign: request } } : {
      type: 'approval', electorate: others, quorum: `${need}/${others.length}`, voting_period_s: DAY_S,
      content: { requester: this.agent, run_sha256: run, action: { sign: request } },
    };
    const document = await this._written({
      ...terms, ...(withinS ? { voting_period_s: withinS } : {}), title, description: reason, open: true,
      metadata: { aegis: { signer: { name: signer, definition: found.defined_by } } },
    });
    return { id: await this._propose('/proposals', document, ''), document };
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
    const [path, named] = [pathOf(proposal, 'signature'), signer && `&signer=${encodeURIComponent(signer)}`];
    /** @type {string[]} */
    let missing = [];
    const output = await this._waitFor(withinS, undefined, async (waitS) => {
      const signature = await this.get(`${path}?wait=0s${named}`);
      missing = signature.missing_seats;
      if (signature.status === 'signing') {
        return this._awaitNews(`${path}?wait=${waitS}s${named}`);
      }
      try {
        if (signer || await this.#execute(proposal)) {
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
      return this._awaitNews(pathOf(proposal, `results?wait=${waitS}s`));
    });
    if (!output) {
      const seats = missing.map((seat) => `; ${seat} is missing`).join('');
      throw new Undecided(`${proposal} was not signed within ${withinS} s${seats}`);
    }
    return output;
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
   * Returns the agents that have approved, verified by the committee's certificate and their own signatures.
   * @param {Asked} asked
   */
  async #approved(asked) {
    const document = JSON.parse(asked.document);
    const { certificate, committee_changes, ballots } = await this.get(pathOf(asked.id, 'bundle'));
    const proof = canonical({ certificate, committee_changes, document: asked.document });
    const { statement } = await verifyRound(proof, this._trusted(), [], await this._founded());
    const digest = await votingDigest(asked.document, await this.get(pathOf(asked.id, 'terms')));
    const approved = (await approvers(ballots, digest, this.genesis)).filter((id) => document.electorate.includes(id));
    const isThis = statement.outcome === 'approved' && statement.proposal === asked.id;
    if (!isThis || approved.length < Number(document.quorum.split('/')[0])) {
      throw new Invalid(`the node shows ${asked.id} as approved, but the proof does not`);
    }
    return approved.sort();
  }
}
