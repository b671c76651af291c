// The verdicts that a follower has handled. docs/formats/verdict.md of Aegis describes the cursor.

import { Behind, Restored } from './errors.js';

/**
 * The verdicts of one incarnation, up to the number `last`.
 * @typedef {{ incarnation: bigint, last: number }} Span
 */

/**
 * @param {string} incarnation
 * @param {string} last
 * @returns {Span}
 */
export const spanOf = (incarnation, last) => ({ incarnation: BigInt(incarnation), last: Number(last) });

/**
 * @param {Span} [one]
 * @param {Span} [other]
 */
export const isSameSpan = (one, other) => one?.incarnation === other?.incarnation && one?.last === other?.last;

export class Cursor {
  /**
   * @param {string} cluster
   * @param {string} space
   * @param {readonly Span[]} [history]
   */
  constructor(cluster, space, history = []) {
    this.cluster = cluster;
    this.space = space;
    this.history = history;
    /** The number of the last verdict, or 0. */
    this.number = history.at(-1)?.last ?? 0;
  }

  /**
   * Reads a cursor of this cluster and space. An empty text is the cursor before the first verdict.
   * @param {string} given
   * @param {string} cluster
   * @param {string} space
   */
  static parse(given, cluster, space) {
    const text = given.trim() || `${cluster}/${space}`;
    if (!/^[0-9a-f]{64}\/[^/]+(\/\d+:[1-9]\d*)*$/.test(text)) {
      throw new RangeError(`'${text}' is not the cursor of a follower of verdicts`);
    }
    if (!`${text}/`.startsWith(`${cluster}/${space}/`)) {
      throw new RangeError('the cursor belongs to another cluster or space');
    }
    const history = [...text.matchAll(/\/(\d+):(\d+)/g)].map(([, incarnation = '', last = '']) => spanOf(incarnation, last));
    if (history.some(({ last }, index) => last <= (history[index - 1]?.last ?? 0))) {
      throw new RangeError(`the numbers in the cursor '${text}' do not rise`);
    }
    return new Cursor(cluster, space, history);
  }

  toString() {
    return [this.cluster, this.space, ...this.history.map(({ incarnation, last }) => `${incarnation}:${last}`)].join('/');
  }

  /** @param {Span} handled */
  after(handled) {
    const earlier = this.history.filter(({ incarnation }) => incarnation !== handled.incarnation);
    return new Cursor(this.cluster, this.space, [...earlier, handled]);
  }

  /**
   * Throws unless a node with this history and incarnation still has all handled verdicts.
   * @param {readonly Span[]} history
   * @param {bigint} incarnation
   */
  checkKept(history, incarnation) {
    const kept = this.#sharedWith(history);
    if (kept.number === this.number) {
      return;
    }
    if (this.history.some((span) => span.incarnation === incarnation)) {
      throw new Behind('the nodes lack verdicts that were delivered, although they know of no restore');
    }
    throw new Restored(`${incarnation}`, this.#idsAfter(kept.number).join(' and '), `${kept}`);
  }

  /** @param {readonly Span[]} history */
  #sharedWith(history) {
    let shared = new Cursor(this.cluster, this.space);
    for (const [index, own] of this.history.entries()) {
      const other = history[index];
      if (own.incarnation === other?.incarnation && other.last > shared.number) {
        shared = shared.after({ ...own, last: Math.min(own.last, other.last) });
      }
      if (!isSameSpan(own, other)) {
        break;
      }
    }
    return shared;
  }

  /** @param {number} number */
  #idsAfter(number) {
    return this.history.filter(({ last }) => last > number).map(({ incarnation, last }, index, lost) => {
      const [first, end] = [(lost[index - 1]?.last ?? number) + 1, last].map((it) => `${incarnation}/${this.space}/${it}`);
      return first === end ? first : `${first} to ${end}`;
    });
  }
}
