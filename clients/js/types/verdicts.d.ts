export type Decision = import('./verifying.js').Decision;
export type Founded = import('./verifying.js').Founded;
export type Members = import('./verifying.js').Members;
export type Verdict = {
    id: string;
    text: string;
    statement: Members;
    document?: Members;
    unproved: boolean;
    carried: boolean;
    final: true;
};
export type Expectation = {
    content?: unknown;
    space?: string;
    rule?: string;
    ruleVersion?: number;
    action?: string;
    target?: string;
};
export type Trust = {
    foundings?: readonly string[];
    committeeChanges?: string[];
    acceptUncertified?: boolean;
};
/**
 * Verifies the text of a verdict file, of a certificate or of a decision file. With `content`, it returns only for the
 * verdict that is the expected yes, and throws `OtherDecision` for any other genuine file.
 * @param {string} proof
 * @param {string} genesis the text of the genesis document, from somebody you trust
 * @param {(Expectation & Trust) | string[]} [options] an array is short for `committeeChanges`
 * @returns {Promise<Decision | Verdict>}
 */
export declare function verify(proof: string, genesis: string, options?: (Expectation & Trust) | string[]): Promise<Decision | Verdict>;
/**
 * Checks that a verdict file is genuine.
 * @param {string} text
 * @param {string} genesis
 * @param {Founded[]} founded
 * @param {boolean} acceptUncertified
 * @returns {Promise<Verdict>}
 */
export declare function verifyVerdict(text: string, genesis: string, founded: Founded[], acceptUncertified: boolean): Promise<Verdict>;
/**
 * Checks the form and the document of a verdict file, but not its proof.
 * @param {string} text
 * @param {boolean} unproved
 * @returns {Promise<Verdict>}
 */
export declare function readVerdict(text: string, unproved: boolean): Promise<Verdict>;
/**
 * Returns a function that passes a genuine file on if it meets the expectation. Without `content`, every one does.
 * @param {Expectation} expected
 * @returns {<T extends Decision | Verdict>(found: T) => T}
 */
export declare function expecting(expected: Expectation): <T extends Decision | Verdict>(found: T) => T;
