// Encrypts an answer as soon as it is chosen. The voter then casts this ballot, or checks it on another device. This
// device cannot know which of the two will happen, so it cannot cheat without a risk (Benaloh's challenge).

import { Mismatch } from '../../../../../clients/js/errors.js';
import { encryptAnswer } from '../../../../../clients/js/secret.js';

/** @typedef {import('../../../../../clients/js/base.js').Answer} Answer */
/** @typedef {import('../../../../../clients/js/base.js').Proposal} Proposal */
/** @typedef {{ proposal: Proposal, voter: string }} Voting */
/** @typedef {Voting & import('../../../../../clients/js/secret.js').EncryptedAnswer & { answer: Answer }} Prepared */

/**
 * Quotes a word for a POSIX shell, if that is necessary.
 * @param {string} word
 */
const shellWord = (word) => (/^[\w%+,./:@-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/**
 * Returns the command that encrypts a discarded ballot again.
 * @param {Prepared} ballot
 */
function checkCommand({ proposal, answer, voter, seed, code }) {
  const words = [proposal.id, [answer].flat().join(','), '--agent', voter, '--seed', seed, '--code', code];
  return `aegis proposal ballot check ${words.map(shellWord).join(' ')}`;
}

/** Holds the one ballot that the voter can cast or check. No ballot is ever both cast and checked. */
export class Challenge {
  #form;
  #read;
  /** @type {Voting | undefined} */
  #voting;
  /** @type {{ answer: string, ballot: Promise<Prepared> } | undefined} */
  #pending;
  /** @type {Prepared | undefined} */
  #shown;

  /**
   * @param {HTMLFormElement} form
   * @param {() => Promise<Voting>} read
   */
  constructor(form, read) {
    this.#form = form;
    this.#read = read;
    this.#part('check').addEventListener('click', () => this.#check());
  }

  /**
   * Replaces the ballot with a new one for this answer, and shows its code.
   * @param {Answer | undefined} answer
   */
  async prepare(answer) {
    const pending = answer === undefined ? undefined : { answer: JSON.stringify(answer), ballot: this.#encrypt(answer) };
    this.#pending = pending;
    this.#shown = undefined;
    this.#part('code').textContent = '…';
    const ballot = await pending?.ballot.catch(() => undefined);
    if (this.#pending !== pending) {
      return;
    }
    this.#shown = ballot;
    this.#part('code').textContent = ballot?.code ?? '';
    this.#part('prepared').hidden = !ballot;
    this.#part('check').hidden = !ballot;
    this.#part('unprepared').hidden = !pending || !!ballot;
    if (!ballot) {
      this.#pending = undefined;
    }
  }

  /**
   * Returns the ballot for casting. From now on, it cannot be checked.
   * @param {Answer} answer
   */
  take(answer) {
    const pending = this.#pending;
    this.#pending = undefined;
    this.#shown = undefined;
    return pending?.answer === JSON.stringify(answer) ? pending.ballot : this.#encrypt(answer);
  }

  #check() {
    const ballot = this.#shown;
    if (!ballot) {
      return;
    }
    this.prepare(ballot.answer);
    this.#part('checked-code').textContent = ballot.code;
    this.#part('command').textContent = checkCommand(ballot);
    this.#part('checked').hidden = false;
    this.#part('checked').focus();
  }

  /**
   * @param {Answer} answer
   * @returns {Promise<Prepared>}
   */
  async #encrypt(answer) {
    // The node is asked only once, so that it does not learn how often the voter chooses or checks.
    this.#voting ??= await this.#read();
    const { proposal, voter } = this.#voting;
    if (!proposal.terms.joint_key) {
      throw new Mismatch('the page shows a secret vote, but the node shows an open one');
    }
    return { proposal, voter, answer, ...await encryptAnswer(proposal, voter, answer) };
  }

  /** @param {string} name */
  #part(name) {
    return /** @type {HTMLElement} */ (this.#form.querySelector(`[data-challenge=${name}]`));
  }
}
