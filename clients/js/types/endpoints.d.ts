/**
 * Returns the different nodes, without the path of the API.
 * @param {string | readonly string[]} endpoints
 */
export function nodesOf(endpoints: string | readonly string[]): string[];
export function listed(given: string | readonly string[]): string[];
