/** @typedef {Record<string, any>} Members */
/**
 * A certified decision. `document` and `result` are present if they were in the decision file. `carried` is true if the
 * group has said yes: the outcome is `approved`, there are no options, and the author has not chosen the electors. It is false
 * without the `document`, since only that shows it.
 * @typedef {{ certificate: string, statement: Members, document?: Members, result?: Members, carried: boolean }} Decision
 */
/**
 * @param {Omit<Decision, 'carried'>} parts
 * @returns {Decision}
 */
export function decisionOf(parts: Omit<Decision, "carried">): Decision;
/**
 * The committee of an epoch. `since` is the first closing that it certifies.
 * @typedef {{ since: number, seats: Members[] }} Committee
 */
/**
 * Verifies the text of a certificate or of a decision file.
 *
 * `genesis` is the text of the genesis document, from somebody you trust. `committeeChanges` are the certificates
 * that decided later committees; they are needed only if there are any and `proof` does not contain them.
 * @param {string} proof
 * @param {string} genesis
 * @param {string[]} [committeeChanges]
 * @returns {Promise<Decision>}
 */
export function verify(proof: string, genesis: string, committeeChanges?: string[]): Promise<Decision>;
/**
 * Returns all committees, beginning with that of the genesis document. Each was decided by the one before.
 * @param {string} genesis
 * @param {string[]} committeeChanges
 */
export function walk(genesis: string, committeeChanges: string[]): Promise<Committee[]>;
/**
 * Reads a certificate without checking its signatures.
 * @param {string} envelope
 * @returns {Members}
 */
export function agreed(envelope: string): Members;
/**
 * Returns whether a ballot is in the tree of the ballots that were counted (RFC 9162, section 2.1.3.2).
 * @param {string} ballot the exact text of its signature
 * @param {Members} counted the answer to `GET /votes/{id}/proof`
 * @param {string} root `ballots_root` of the verified statement
 */
export function isCounted(ballot: string, { index, size, proof }: Members, root: string): Promise<boolean>;
/**
 * Verifies the ballots of a bundle, and returns the agents whose last ballot approves.
 * @param {Members[]} ballots
 * @param {string} digest
 * @param {string} genesis
 */
export function approvers(ballots: Members[], digest: string, genesis: string): Promise<string[]>;
export function quorumOf(seats: Members[]): number;
export type Members = Record<string, any>;
/**
 * A certified decision. `document` and `result` are present if they were in the decision file. `carried` is true if the
 * group has said yes: the outcome is `approved`, there are no options, and the author has not chosen the electors. It is false
 * without the `document`, since only that shows it.
 */
export type Decision = {
    certificate: string;
    statement: Members;
    document?: Members;
    result?: Members;
    carried: boolean;
};
/**
 * The committee of an epoch. `since` is the first closing that it certifies.
 */
export type Committee = {
    since: number;
    seats: Members[];
};
