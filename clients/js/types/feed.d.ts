export type TrustedSpace = import('./spaces.js').TrustedSpace;
export type Verdict = import('./verdicts.js').Verdict;
export type Members = import('./verifying.js').Members;
export type DeliveredVerdict = Verdict & {
    cursor: string;
};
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
export declare function feed(nodes: import('./rotation.js').Rotation, space: TrustedSpace, after: string, allowErased: boolean): AsyncGenerator<DeliveredVerdict, void, void>;
