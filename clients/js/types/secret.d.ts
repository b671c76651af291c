export type BallotContext = {
    cluster: string;
    proposal: string | number | bigint;
    votingDigest: string;
    round: number;
    voter: string;
    key: string;
};
export type ChoiceRule = 'exactly_one' | 'any' | {
    at_most: number;
} | {
    some_or_none: number;
};
export type EncryptedAnswer = {
    encrypted: string;
    code: string;
    seed: string;
};
/**
 * Returns the digest of a context, which the proof of the ballot covers.
 * @param {BallotContext} context
 */
export declare function contextDigest({ cluster, proposal, votingDigest, round, voter, key }: BallotContext): Promise<string>;
/**
 * Checks that a quorum of these seats has confirmed the joint key of a secret vote.
 * @param {Record<string, any>} certificate
 * @param {string} key
 * @param {string} cluster
 * @param {Record<string, any>[]} seats
 */
export declare function checkJointKey({ id, record, confirmations }: Record<string, any>, key: string, cluster: string, seats: Record<string, any>[]): Promise<void>;
/**
 * Encrypts an answer to a secret vote, with a new seed. The options follow from the terms, and the limit of choices
 * from the document. The ballot's digest covers both, so a node cannot exchange them.
 * @param {import('./base.js').Proposal} proposal
 * @param {string} voter
 * @param {import('./base.js').Answer} answer
 * @returns {Promise<EncryptedAnswer>}
 */
export declare function encryptAnswer({ id, document, terms, ballot }: import('./base.js').Proposal, voter: string, answer: import('./base.js').Answer): Promise<EncryptedAnswer>;
/**
 * Returns the code of an encrypted ballot: ten groups of four hexadecimal digits.
 * @param {Uint8Array<ArrayBuffer>} ballot
 */
export declare const ballotCode: (ballot: Uint8Array<ArrayBuffer>) => Promise<string>;
/**
 * Encrypts the choices of a voter: one for each option, in the order of the options.
 *
 * Use each seed once and keep it secret, since whoever knows it can read the ballot.
 * @param {BallotContext} context
 * @param {ChoiceRule} rule
 * @param {boolean[]} choices
 * @param {Uint8Array} seed
 */
export declare function encryptBallot(context: BallotContext, rule: ChoiceRule, choices: boolean[], seed: Uint8Array): Promise<Uint8Array<ArrayBuffer>>;
/**
 * Encrypts like `encryptBallot`, with the scalars that `random` returns.
 * @param {BallotContext} context
 * @param {ChoiceRule} rule
 * @param {boolean[]} choices
 * @param {() => bigint} random
 */
export declare function encryptWithScalars(context: BallotContext, rule: ChoiceRule, choices: boolean[], random: () => bigint): Promise<Uint8Array<ArrayBuffer>>;
/**
 * Checks that an encrypted ballot was made for this context, and that its choices follow the rule.
 * @param {Uint8Array} ballot
 * @param {BallotContext} context
 * @param {ChoiceRule} rule
 * @param {number} options
 */
export declare function verifyBallot(ballot: Uint8Array, context: BallotContext, rule: ChoiceRule, options: number): Promise<void>;
