// Verifies the committees that administrators have appointed. docs/formats/committees.md of Aegis describes the files.

import { AegisError, Invalid } from './errors.js';
import { canonical, readSigned, readUnverified, sha256, thumbprint } from './signing.js';

/** @typedef {import('./verifying.js').Members} Members */
/** @typedef {import('./verifying.js').Founded} Founded */

/**
 * Verifies the texts of founding files, and returns their committees.
 * @param {readonly string[]} foundings
 * @param {string} genesis
 * @returns {Promise<Founded[]>}
 */
export async function foundedBy(foundings, genesis) {
  if (!Array.isArray(foundings)) {
    throw new TypeError('`foundings` is an array of texts');
  }
  return Promise.all(foundings.map((text) => verified(text, genesis).catch((error) => {
    throw error instanceof AegisError ? error : new Invalid(`this is no valid founding file or genesis document: ${error}`);
  })));
}

/**
 * Returns the seats of the newest founding, without checking its signatures.
 * @param {readonly string[]} foundings
 * @returns {Members[] | undefined}
 */
export function newestSeats(foundings) {
  const said = foundings.map((text) => readUnverified(read(text).statements[0])[1] ?? {});
  return said.sort((a, b) => b.epoch - a.epoch)[0]?.seats;
}

/** @param {string} text */
const read = (text) => JSON.parse(text.replace(/^\ufeff/, ''));

/**
 * @param {string} text
 * @param {string} genesis
 * @returns {Promise<Founded>}
 */
async function verified(text, genesis) {
  const [{ version, statements, ...others }, { administrators, registrar }] = [read(text), JSON.parse(genesis)];
  if (version !== 1 || Object.keys(others).length) {
    throw new Invalid('this is no founding file of version 1');
  }
  const kids = await Promise.all(administrators.map(thumbprint));
  const [signers, said] = [new Set(), /** @type {Members[]} */ ([])];
  for (const jws of statements.slice(0, kids.length)) {
    const kid = readUnverified(jws)[0]?.kid;
    if (!kids.includes(kid)) {
      throw new Invalid(`the founding is signed by ${kid}, who is no administrator in the genesis document`);
    }
    signers.add(kid);
    said.push(await readSigned(jws, 'aegis-founding+jws', administrators[kids.indexOf(kid)]));
  }
  if (2 * signers.size <= kids.length || new Set(said.map(canonical)).size > 1) {
    throw new Invalid('more than half of the administrators must sign the same founding');
  }
  const { aud, epoch, since, seats } = said[0] ?? {};
  if (aud !== await sha256(genesis)) {
    throw new Invalid(`the founding belongs to cluster ${aud}`);
  }
  const taken = [...kids, await thumbprint(registrar)];
  const keys = await Promise.all(seats.map((/** @type {Members} */ seat) => thumbprint(seat.public_key)));
  if (!keys.length || new Set(keys.filter((key) => !taken.includes(key))).size < keys.length) {
    throw new Invalid('each seat of a founding must have a key of its own');
  }
  return { epoch, since, seats };
}
