/** @param {string | readonly string[]} given */
export declare const listed: (given: string | readonly string[]) => string[];
/**
 * Returns the different nodes, without the path of the API.
 * @param {string | readonly string[]} endpoints
 */
export declare function nodesOf(endpoints: string | readonly string[]): string[];
