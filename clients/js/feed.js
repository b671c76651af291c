// Delivers each verdict of a space, verified and in order. See docs/formats/verdict.md of Aegis.

import { Cursor, isSameSpan, spanOf } from './cursor.js';
import { Erased, Invalid } from './errors.js';
import { sha256 } from './signing.js';
import { verifyIn } from './spaces.js';
import { readVerdict } from './verdicts.js';

/** @typedef {import('./spaces.js').TrustedSpace} TrustedSpace */
/** @typedef {import('./verdicts.js').Verdict} Verdict */
/** @typedef {import('./verifying.js').Members} Members */

/**
 * A verdict, with the `cursor` to save once it is handled. Its `text` may lack the proof.
 * @typedef {Verdict & { cursor: string }} DeliveredVerdict
 */

/**
 * @param {import('./rotation.js').Rotation} nodes
 * @param {TrustedSpace} space
 * @param {string} after the text of a cursor
 * @param {boolean} allowErased
 * @returns {AsyncGenerator<DeliveredVerdict, void, void>}
 */
export async function* feed(nodes, space, after, allowErased) {
  let cursor = Cursor.parse(after, await sha256(space.genesis), space.id);
  /** @param {import('./rotation.js').Get} get */
  const nextPage = async (get) => {
    const page = await get(`/verdicts?space=${space.id}&after=${cursor.number}&wait=${nodes.waitS}s`);
    const verdicts = await verified(page, space, cursor);
    return allowErased ? verdicts : verdicts && untilErased(verdicts);
  };
  for (;;) {
    for (const verdict of await nodes.first(nextPage)) {
      cursor = cursor.after(spanUpTo(verdict.statement));
      yield { ...verdict, cursor: `${cursor}` };
    }
  }
}

/**
 * Returns the verdicts of a page, or nothing if it is empty.
 * @param {Members} page
 * @param {TrustedSpace} space
 * @param {Cursor} cursor
 */
async function verified({ incarnation, history, previous, verdicts: files }, space, cursor) {
  cursor.checkKept(history.map((/** @type {Members} */ span) => spanOf(span.incarnation, span.last)), BigInt(incarnation));
  if (!files.length) {
    return undefined;
  }
  let first = await verifyIn(space, files.at(-1));
  const [verdicts, { unproved }] = [[first], first];
  for (const file of files.slice(0, -1).reverse()) {
    await checkPrevious(first, file.verdict);
    first = await readVerdict(JSON.stringify(file), unproved);
    // No committee vouches for a verdict from before its founding, so that one must pass alone.
    if (!('closing' in first.statement)) {
      first = await verifyIn(space, file);
    }
    verdicts.push(first);
  }
  await checkContinues(cursor, first, previous);
  return verdicts.reverse();
}

/**
 * @param {Verdict} verdict
 * @param {string | null} text
 */
async function checkPrevious({ id, statement }, text) {
  if (statement.previous !== (text === null ? undefined : await sha256(text))) {
    throw new Invalid(`the node has left out or changed the verdict before ${id}`);
  }
}

/**
 * @param {Cursor} cursor
 * @param {Verdict} first
 * @param {string | null} previous
 */
async function checkContinues(cursor, first, previous) {
  await checkPrevious(first, previous);
  const before = previous === null ? undefined : spanUpTo(JSON.parse(previous));
  if (!isSameSpan(before, cursor.history.at(-1)) || Number(first.statement.number) !== cursor.number + 1) {
    throw new Invalid(`the verdict ${first.id} does not follow the last one that was delivered`);
  }
}

/** @param {Verdict[]} verdicts */
function untilErased(verdicts) {
  const erased = verdicts.findIndex(({ document }) => !document);
  if (erased === 0) {
    throw new Erased(verdicts[0]?.statement.proposal);
  }
  return erased < 0 ? verdicts : verdicts.slice(0, erased);
}

/** @param {Members} statement */
const spanUpTo = ({ incarnation, number }) => spanOf(incarnation, number);
