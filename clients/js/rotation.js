// Asks one node after the other, so that none can hold a reader back or stop it.

import { now, sleep, unlessAborted } from './base.js';
import { AegisError, Invalid, Undecided, Unserved } from './errors.js';

// The pause after all nodes were asked in vain. It doubles each time, up to the maximum.
const PAUSE_S = 0.05;
const PAUSE_MAX_S = 2;

/** @typedef {(path: string) => Promise<any>} Get */

export class Rotation {
  #nodes;
  #read;
  #signal;

  /**
   * @param {readonly string[]} nodes
   * @param {(path: string, node: string) => Promise<string>} read
   * @param {number} waitS the time for which a node may wait for news
   * @param {AbortSignal} [signal]
   */
  constructor(nodes, read, waitS, signal) {
    this.#nodes = nodes;
    this.#read = read;
    this.#signal = signal;
    this.waitS = waitS;
  }

  /**
   * Returns the first answer. `ask` returns nothing if a node has no news. An error ends the search once more than half of
   * the nodes have one that does not pass by itself, or after `withinS`.
   * @template T
   * @param {(get: Get) => Promise<T | undefined>} ask
   * @param {number} [withinS]
   * @returns {Promise<T>}
   */
  async first(ask, withinS = Infinity) {
    const [end, failing] = [now() + withinS, new Map()];
    for (let pauseS = PAUSE_S; ; pauseS = Math.min(2 * pauseS, PAUSE_MAX_S)) {
      const [began, passing] = [now(), /** @type {AegisError[]} */ ([])];
      for (const node of this.#nodes) {
        failing.delete(node);
        const { found, error } = await unlessAborted(this.#ask(node, ask), this.#signal);
        if (found) {
          return found;
        }
        if (error instanceof Unserved || error instanceof Undecided) {
          passing.push(error);
        } else if (error && 2 * failing.set(node, error).size > this.#nodes.length) {
          throw error;
        }
        this.#nodes = [...this.#nodes.slice(1), node];
      }
      const [error] = [...failing.values(), ...passing];
      if (error && now() >= end) {
        throw error;
      }
      await unlessAborted(sleep(Math.max(0, began + pauseS - now())), this.#signal);
    }
  }

  /**
   * @template T
   * @param {string} node
   * @param {(get: Get) => Promise<T>} ask
   * @returns {Promise<{ found?: T, error?: AegisError }>}
   */
  async #ask(node, ask) {
    try {
      return { found: await ask(async (path) => JSON.parse(await this.#read(path, node))) };
    } catch (error) {
      return { error: error instanceof AegisError ? error : new Invalid(`the answer of ${node} cannot be read: ${error}`) };
    }
  }
}
