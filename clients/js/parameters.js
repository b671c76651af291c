// Reads parameters, and verifies that a vote has set them. See docs/formats/parameter.md of Aegis.

import { Behind, Inconclusive, Invalid, Refused, Undecided } from './errors.js';
import { verifyIn } from './spaces.js';
import { isInTree } from './verifying.js';

/** @typedef {import('./rotation.js').Get} Get */
/** @typedef {import('./verifying.js').Members} Members */

/**
 * A version of a parameter. `value` is `null` if `proposal` has deleted it. `incarnation` is that of the verdict. If
 * `unproved` is true, the cluster has no committee, and only a node says all this.
 * @typedef {{ name: string, value: any, version: number, proposal: string, incarnation: string, unproved: boolean }} Parameter
 */

/** @typedef {Pick<Parameter, 'incarnation' | 'version'>} Place */

/** @type {Place} */
const UNSET = { incarnation: '0', version: 0 };

/**
 * @param {string} name
 * @param {string} space
 * @param {string} [part]
 */
export const parameterPath = (name, space, part = '') => `/parameters/${encodeURIComponent(name)}${part}?space=${space}`;

/** @param {unknown} error */
export const isUnknownParameter = (error) => error instanceof Refused && error.code === 'unknown_parameter';

export class ParameterReader {
  #nodes;
  #space;
  #name;
  #seen;

  /**
   * @param {import('./rotation.js').Rotation} nodes
   * @param {import('./spaces.js').TrustedSpace} space
   * @param {string} name
   * @param {Map<string, Place>} seen the newest place of each parameter that the client has read, by its path
   */
  constructor(nodes, space, name, seen) {
    this.#nodes = nodes;
    this.#space = space;
    this.#name = name;
    this.#seen = seen;
  }

  /** @param {number} withinS */
  present(withinS) {
    return this.#nodes.first((get) => this.#read(get), withinS);
  }

  /** @returns {AsyncGenerator<Parameter, void, void>} */
  async* versions() {
    for (let last = UNSET; ;) {
      const found = await this.#nodes.first((get) => this.#readAfter(last, get));
      last = placeOf(found);
      yield found;
    }
  }

  /**
   * @param {Place} last
   * @param {Get} get
   */
  async #readAfter(last, get) {
    try {
      const found = await this.#read(get, `&after=${last.version}&wait=${this.#nodes.waitS}s`);
      return isBefore(last, found) ? found : undefined;
    } catch (error) {
      if (!isUnknownParameter(error)) {
        throw error;
      }
      return undefined;
    }
  }

  /**
   * @param {Get} get
   * @param {string} [query]
   */
  async #read(get, query = '') {
    const path = parameterPath(this.#name, this.#space.id);
    const floor = this.#seen.get(path) ?? UNSET;
    const behind = () => new Behind(`version ${floor.version} of ${this.#name} was read before, but the nodes have an earlier state`);
    const found = await this.#verified(await get(path + query).catch((error) => {
      throw isUnknownParameter(error) && floor !== UNSET ? behind() : error;
    }));
    if (isBefore(found, floor)) {
      throw behind();
    }
    if (isBefore(this.#seen.get(path) ?? UNSET, found)) {
      this.#seen.set(path, placeOf(found));
    }
    return found;
  }

  /**
   * @param {Members} answer
   * @returns {Promise<Parameter>}
   */
  async #verified(answer) {
    const { proof } = answer;
    if (!proof) {
      return this.#withoutProof(answer);
    }
    const { statement: { asked, changes, proposal, incarnation }, unproved } = await verifyIn(this.#space, proof.verdict);
    const { name, value, version } = JSON.parse(proof.leaf);
    // Half of a surrogate pair has the digest of the replacement character.
    const isCovered = !/\p{Cs}/u.test(proof.leaf) && await isInTree(proof.leaf, { ...proof, proof: proof.path }, changes);
    if (!isCovered || name !== this.#name || !['members', 'deciders', 'arbiter'].includes(asked)) {
      throw new Invalid(`the proof does not show that a vote of the whole space has set ${this.#name}`);
    }
    return { name, value, version: Number(version), proposal, incarnation, unproved };
  }

  /**
   * @param {Members} answer
   * @returns {Parameter}
   */
  #withoutProof({ parameter, unproved }) {
    const name = this.#name;
    if (unproved) {
      throw new Undecided(`the newest version of ${name} is not proved yet`);
    }
    if (!this.#space.acceptUncertified || JSON.parse(this.#space.genesis).committee.length) {
      throw new Inconclusive(`${name} was set before the cluster gave proofs; propose its value again`);
    }
    return { name, value: parameter.value, version: 1, proposal: parameter.proposal_id, incarnation: '0', unproved: true };
  }
}

/** @param {Parameter} parameter */
const placeOf = ({ incarnation, version }) => ({ incarnation, version });

/**
 * The incarnation counts first, since after a restore a lower version can be the newer one.
 * @param {Place} one
 * @param {Place} other
 */
const isBefore = (one, other) => (
  one.incarnation === other.incarnation ? one.version < other.version : BigInt(one.incarnation) < BigInt(other.incarnation)
);
