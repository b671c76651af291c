// A text that its reader changes while others change it too. This module does not use the page or the network.
//
// Only nodes merge. The browser knows three versions of the text: the base, which a node has confirmed; the one that it has
// sent; and the one that it shows. It keeps one list of characters, and marks the versions that each is part of. So its own
// changes stay in place when those of others arrive, and can always be sent as splices of the base.

/** @typedef {{ at: number, delete: number, insert: string }} Splice Positions count code points of the unchanged text. */
/** @typedef {{ char: string, versions: number }} Letter */
/** @typedef {[string, number][]} Runs */

const IN_BASE = 1;
const IN_SENT = 2;
const IN_SHOWN = 4;
const IN_ALL = IN_BASE | IN_SENT | IN_SHOWN;

/**
 * @param {string} text
 * @param {number} versions
 */
const lettersOf = (text, versions) => Array.from(text, (char) => ({ char, versions }));

/**
 * Finds what was typed. The caret stands after it, which tells which of several equal characters are new.
 * @param {string} before
 * @param {string} after
 * @param {number} caret in UTF-16 code units of `after`
 * @returns {Splice}
 */
export function typedSplice(before, after, caret) {
  const [old, fresh] = [[...before], [...after]];
  const shorter = Math.min(old.length, fresh.length);
  let [start, end] = [0, 0];
  const skipEnd = (/** @type {number} */ most) => {
    while (end < most && old.at(-1 - end) === fresh.at(-1 - end)) end += 1;
  };
  skipEnd(Math.min(shorter, [...after.slice(caret)].length));
  while (start < shorter - end && old[start] === fresh[start]) start += 1;
  skipEnd(shorter - start);
  // Nodes refuse half of a surrogate pair.
  const insert = fresh.slice(start, fresh.length - end).join('').replace(/\p{Cs}/gu, '\ufffd');
  return { at: start, delete: old.length - start - end, insert };
}

export class SharedText {
  /** @type {Letter[]} */
  #letters;

  /** @param {string | Runs} text a text that a node has confirmed, or the result of `runs` */
  constructor(text) {
    this.#letters = typeof text === 'string' ? lettersOf(text, IN_ALL) : text.flatMap(([part, versions]) => lettersOf(part, versions));
  }

  /** The whole state in a form that the browser can store. */
  runs() {
    /** @type {Runs} */
    const runs = [];
    for (const { char, versions } of this.#letters) {
      const last = runs.at(-1);
      if (last?.[1] === versions) {
        last[0] += char;
      } else {
        runs.push([char, versions]);
      }
    }
    return runs;
  }

  #shownLetters() {
    return this.#letters.filter(({ versions }) => versions & IN_SHOWN);
  }

  shown() {
    return this.#shownLetters().map(({ char }) => char).join('');
  }

  isChanged() {
    return this.#letters.some(({ versions }) => versions !== IN_ALL);
  }

  isShownAsSent() {
    return this.#letters.every(({ versions }) => Boolean(versions & IN_SENT) === Boolean(versions & IN_SHOWN));
  }

  /**
   * Applies the reader's own change.
   * @param {Splice} splice of the shown text
   */
  type({ at, delete: count, insert }) {
    const shown = this.#shownLetters();
    const place = at ? this.#letters.indexOf(/** @type {Letter} */ (shown[at - 1])) + 1 : 0;
    shown.slice(at, at + count).forEach((letter) => { letter.versions &= ~IN_SHOWN; });
    const letters = this.#letters.slice(0, place).concat(lettersOf(insert, IN_SHOWN), this.#letters.slice(place));
    this.#letters = letters.filter(({ versions }) => versions);
  }

  /** The reader's changes, as splices of the base. */
  splices() {
    /** @type {Splice[]} */
    const splices = [];
    let at = 0;
    for (const { char, versions } of this.#letters) {
      const [isOld, isNew] = [versions & IN_BASE, versions & IN_SHOWN];
      if (Boolean(isOld) !== Boolean(isNew)) {
        let last = splices.at(-1);
        if (!last || last.at + last.delete < at) {
          last = { at, delete: 0, insert: '' };
          splices.push(last);
        }
        last.delete += isOld;
        last.insert += isNew ? char : '';
      }
      at += isOld;
    }
    return splices;
  }

  /**
   * Makes some versions equal to another one.
   * @param {number} source
   * @param {number} targets
   */
  #copy(source, targets) {
    for (const letter of this.#letters) {
      letter.versions = letter.versions & source ? letter.versions | targets : letter.versions & ~targets;
    }
    this.#letters = this.#letters.filter(({ versions }) => versions);
  }

  markSent() {
    this.#copy(IN_SHOWN, IN_SENT);
  }

  /** Makes the text that was sent the new base. */
  markSaved() {
    this.#copy(IN_SENT, IN_BASE);
  }

  markRefused() {
    this.#copy(IN_BASE, IN_SENT);
  }

  /** Drops the reader's changes. */
  revert() {
    this.#copy(IN_BASE, IN_ALL);
  }

  /**
   * Applies the changes of others, while no edit waits for its answer. Returns the steps that bring the shown text up to
   * date. Each either inserts or deletes, and counts UTF-16 code units of the text after the steps before it.
   * @param {Splice[]} splices of the base
   */
  merge(splices) {
    /** @type {{ start: number, end: number, insert: string }[]} */
    const steps = [];
    /** @type {Letter[]} */
    const merged = [];
    let [at, shownAt, next, deletedUntil] = [0, 0, 0, 0];
    // The text of others goes after the reader's own at the same place, so that it does not split a word being typed.
    const startSplices = () => {
      for (let splice = splices[next]; splice?.at === at; splice = splices[next]) {
        const { insert } = splice;
        lettersOf(insert, IN_ALL).forEach((letter) => merged.push(letter));
        steps.push({ start: shownAt, end: shownAt, insert });
        shownAt += insert.length;
        deletedUntil = at + splice.delete;
        next += 1;
      }
    };
    for (const letter of this.#letters) {
      const isOld = letter.versions & IN_BASE;
      const length = letter.versions & IN_SHOWN ? letter.char.length : 0;
      if (isOld) {
        startSplices();
      }
      const last = steps.at(-1);
      if (!isOld || at >= deletedUntil) {
        merged.push(letter);
        shownAt += length;
      } else if (last?.start === shownAt && !last.insert) {
        last.end += length;
      } else {
        steps.push({ start: shownAt, end: shownAt + length, insert: '' });
      }
      at += isOld;
    }
    startSplices();
    this.#letters = merged;
    return steps.filter(({ start, end, insert }) => insert || start < end);
  }

  /**
   * Remembers a part of the shown text. Returns a function that tells where this part is in the base at a later time, or
   * `undefined` if none of it is there.
   * @param {number} start
   * @param {number} end
   */
  follow(start, end) {
    const part = new Set(this.#shownLetters().slice(start, end));
    return () => {
      const isInPart = this.#letters.filter(({ versions }) => versions & IN_BASE).map((letter) => part.has(letter));
      return isInPart.includes(true) ? { start: isInPart.indexOf(true), end: isInPart.lastIndexOf(true) + 1 } : undefined;
    };
  }
}
