// Reads the lists that users give as an array, or separated by commas.

/** @param {string | readonly string[]} given */
export const listed = (given) => (typeof given === 'string' ? given.split(',') : given).map((part) => part.trim());

/**
 * Returns the different nodes, without the path of the API.
 * @param {string | readonly string[]} endpoints
 */
export function nodesOf(endpoints) {
  const nodes = [...new Set(listed(endpoints).map((endpoint) => endpoint.replace(/(\/api\/v1\/consensus)?\/*$/, '')))];
  for (const node of nodes) {
    if (!/^https?:\/\/[^/?#@\s]+(\/[^?#@\s]*)?$/.test(node)) {
      throw new TypeError(`'${node}' is not an endpoint like http://127.0.0.1:8003`);
    }
  }
  return nodes;
}
