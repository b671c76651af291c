// Parses a document that will be signed, without changing a digit.

/**
 * Keeps the text of each number that JavaScript would write in another way. Older browsers do not give that text.
 * @param {string} json
 * @returns {any}
 */
export const parseExactly = (json) => JSON.parse(json, (_, value, /** @type {{ source?: string }} */ { source } = {}) => (
  typeof value === 'number' && source && source !== String(value) ? /** @type {any} */ (JSON).rawJSON(source) : value
));
