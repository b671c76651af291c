// Writes the messages of the catalogues in the page's language.

/* global MESSAGES */

// Tests also use some modules without a page.
export const LANGUAGE = globalThis.document?.documentElement.lang ?? 'en';

/**
 * Returns a message with its arguments. A bundle gets only the messages whose ids it contains as whole strings.
 * @param {string} id
 * @param {Record<string, string | number>} [values]
 */
export function say(id, values = {}) {
  /** @type {(parts?: MessagePart[]) => string} */
  const written = (parts = [id]) => parts.map((part) => {
    if (typeof part === 'string') {
      return part;
    }
    const [name, variants, otherwise = ''] = part;
    const value = values[name] ?? '';
    return variants ? written(variants[value] ?? variants[new Intl.PluralRules(LANGUAGE).select(Number(value))] ?? variants[otherwise]) : value;
  }).join('');
  return written(MESSAGES[id]);
}
