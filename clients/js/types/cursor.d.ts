export type Span = {
    incarnation: bigint;
    last: number;
};
/**
 * The verdicts of one incarnation, up to the number `last`.
 * @typedef {{ incarnation: bigint, last: number }} Span
 */
/**
 * @param {string} incarnation
 * @param {string} last
 * @returns {Span}
 */
export declare const spanOf: (incarnation: string, last: string) => Span;
/**
 * @param {Span} [one]
 * @param {Span} [other]
 */
export declare const isSameSpan: (one?: Span, other?: Span) => boolean;
export declare class Cursor {
    #private;
    cluster: string;
    space: string;
    history: readonly Span[];
    /** The number of the last verdict, or 0. */
    number: number;
    /**
     * @param {string} cluster
     * @param {string} space
     * @param {readonly Span[]} [history]
     */
    constructor(cluster: string, space: string, history?: readonly Span[]);
    /**
     * Reads a cursor of this cluster and space. An empty text is the cursor before the first verdict.
     * @param {string} given
     * @param {string} cluster
     * @param {string} space
     */
    static parse(given: string, cluster: string, space: string): Cursor;
    toString(): string;
    /** @param {Span} handled */
    after(handled: Span): Cursor;
    /**
     * Throws unless a node with this history and incarnation still has all handled verdicts.
     * @param {readonly Span[]} history
     * @param {bigint} incarnation
     */
    checkKept(history: readonly Span[], incarnation: bigint): void;
}
