export type Members = Record<string, any>;
export type Decision = {
    certificate: string;
    statement: Members;
    document?: Members;
    result?: Members;
    carried: boolean;
    conflict?: string;
    final: false;
};
/** @typedef {Record<string, any>} Members */
/**
 * A certified decision. `document` and `result` are present if they were in the decision file. `carried` is true if the
 * group has said yes: the outcome is `approved`, there are no options, and the author has not chosen the electors. It is false
 * without the `document`, since only that shows it, and if a node has told `wait` of a `conflict`: the decision because of
 * which this one changes nothing. Only a verdict is `final`.
 * @typedef {{ certificate: string, statement: Members, document?: Members, result?: Members, carried: boolean,
 *   conflict?: string, final: false }} Decision
 */
/**
 * @param {Omit<Decision, 'carried' | 'final'>} parts
 * @returns {Decision}
 */
export declare function decisionOf(parts: Omit<Decision, 'carried' | 'final'>): Decision;
export type Committee = {
    since: number;
    seats: Members[];
};
export type Founded = Committee & {
    epoch: number;
};
/**
 * The committee of an epoch. `since` is the first closing that it certifies.
 * @typedef {{ since: number, seats: Members[] }} Committee
 */
/** @typedef {Committee & { epoch: number }} Founded */
/**
 * Verifies the text of a certificate or of a decision file.
 * @param {string} proof
 * @param {string} genesis
 * @param {string[]} committeeChanges
 * @param {Founded[]} founded
 * @returns {Promise<Decision>}
 */
export declare function verifyRound(proof: string, genesis: string, committeeChanges: string[], founded: Founded[]): Promise<Decision>;
/**
 * Returns the committees of all epochs. Each was decided by the one before, or is among the `founded` ones.
 * @param {string} genesis
 * @param {string[]} committeeChanges
 * @param {Founded[]} founded
 */
export declare function walk(genesis: string, committeeChanges: string[], founded: Founded[]): Promise<Committee[]>;
/**
 * @param {Committee[]} committees
 * @param {number} epoch
 */
export declare function committeeOf(committees: Committee[], epoch: number): Committee;
/**
 * Returns the pre-authentication encoding of DSSE.
 * @param {string} type
 * @param {Uint8Array} payload
 */
export declare const signedBytes: (type: string, payload: Uint8Array) => Uint8Array<ArrayBuffer>;
/**
 * Reads a certificate without checking its signatures.
 * @param {string} envelope
 * @returns {Members}
 */
export declare function agreed(envelope: string): Members;
/**
 * Returns how many seats must sign.
 * @param {Members[]} seats
 */
export declare const quorumOf: (seats: Members[]) => number;
/**
 * Returns whether a text is a leaf of the tree with this root (RFC 9162, section 2.1.3.2).
 * @param {string} leaf
 * @param {Members} place the leaf's `index`, the tree's `size`, and the path as `proof`
 * @param {string} root
 */
export declare function isInTree(leaf: string, { index, size, proof }: Members, root: string): Promise<boolean>;
/**
 * Verifies the ballots of a bundle, and returns the agents whose last ballot approves.
 * @param {Members[]} ballots
 * @param {string} digest
 * @param {string} genesis
 */
export declare function approvers(ballots: Members[], digest: string, genesis: string): Promise<string[]>;
