export type Members = import('./verifying.js').Members;
export type Founded = import('./verifying.js').Founded;
/** @typedef {import('./verifying.js').Members} Members */
/** @typedef {import('./verifying.js').Founded} Founded */
/**
 * Verifies the texts of founding files, and returns their committees.
 * @param {readonly string[]} foundings
 * @param {string} genesis
 * @returns {Promise<Founded[]>}
 */
export declare function foundedBy(foundings: readonly string[], genesis: string): Promise<Founded[]>;
/**
 * Returns the seats of the newest founding, without checking its signatures.
 * @param {readonly string[]} foundings
 * @returns {Members[] | undefined}
 */
export declare function newestSeats(foundings: readonly string[]): Members[] | undefined;
