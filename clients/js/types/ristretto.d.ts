/** The order of the group. Scalars are integers modulo this number. */
export declare const ORDER: bigint;
/**
 * Reads a little-endian number from hexadecimal digits.
 * @param {string} hex
 */
export declare const toNumber: (hex: string) => bigint;
/**
 * Writes a scalar as 32 little-endian bytes in hexadecimal digits.
 * @param {bigint} scalar
 */
export declare const scalarToHex: (scalar: bigint) => string;
/** A point of the group. */
export declare class Point {
    x: bigint;
    y: bigint;
    z: bigint;
    t: bigint;
    /**
     * The extended coordinates of the point (x / z, y / z) of the curve, with t = x * y / z. They need not be reduced
     * modulo P.
     * @param {bigint} x
     * @param {bigint} y
     * @param {bigint} z
     * @param {bigint} t
     */
    constructor(x: bigint, y: bigint, z: bigint, t: bigint);
    /**
     * Reads a point from 32 bytes in hexadecimal digits. Returns `undefined` unless they are its only valid encoding.
     * @param {string} hex
     */
    static fromHex(hex: string): Point | undefined;
    /** Returns the 32 bytes that encode this point, in hexadecimal digits. */
    toHex(): string;
    /** @param {Point} other */
    plus({ x, y, z, t }: Point): Point;
    /** @param {Point} other */
    minus({ x, y, z, t }: Point): Point;
    doubled(): Point;
    /** @param {bigint} scalar */
    times(scalar: bigint): Point;
}
/** The neutral point. */
export declare const IDENTITY_POINT: Point;
/** Multiplies one point by many scalars. Each product takes a fifth of the time that `times` takes. */
export declare class Multiplier {
    /**
     * The multiples that each hexadecimal digit of a scalar stands for, the highest digit first.
     * @type {Point[][]}
     */
    rows: Point[][];
    /** @param {Point} point */
    constructor(point: Point);
    /** @param {bigint} scalar */
    times(scalar: bigint): Point;
}
/** The point of which all others are multiples. */
export declare const GENERATOR: Point;
