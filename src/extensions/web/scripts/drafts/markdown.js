// Compares rendered Markdown with its source. `pages/markdown.rs` renders it, and says which marks a page may leave out.

/**
 * The marks that stand before the content of a block.
 * @type {Record<string, RegExp>}
 */
const BLOCK_MARKS = {
  P: /^/, UL: /^/, OL: /^/, H2: /^#{1,6}[ \t]+/, H3: /^#{1,6}[ \t]+/, HR: /^[-*_][-*_ \t]{2,}/,
};

/**
 * The marks that stand before and after the content of an element within a line.
 * @type {Record<string, RegExp>}
 */
const INLINE_MARKS = { EM: /^[*_]/, STRONG: /^(\*\*|__)/, CODE: /^`+/, A: /^/ };

/**
 * Returns whether an element shows a text completely and unchanged, except for its marks and its indentation.
 * @param {Element} element
 * @param {string} text
 */
export function showsMarkdown(element, text) {
  const unindented = (/** @type {string} */ lines) => lines.replace(/\n[ \t]+/g, '\n');
  // Each function below takes what its node shows from the beginning of the rest, and fails if it is not there.
  let rest = unindented(text);
  const take = (/** @type {string | undefined} */ shown) => {
    const isNext = shown !== undefined && rest.startsWith(shown);
    rest = isNext ? rest.slice(shown.length) : rest;
    return isNext;
  };
  const next = (/** @type {RegExp | undefined} */ mark) => mark?.exec(rest)?.[0];
  const takeBlank = () => take(next(/^[ \t\n]*/));
  /** @returns {boolean} */
  const takeContent = (/** @type {Node} */ parent) => [...parent.childNodes].every((node) => {
    if (node instanceof Text) {
      return take(unindented(node.data));
    }
    if (!(node instanceof HTMLElement) || node.checkVisibility?.() === false) {
      return false;
    }
    if (node.tagName === 'SPAN') {
      // A space stands between the label of a link and its address.
      const isLabel = take('[') && takeContent(node) && take(']');
      rest = ` ${rest}`;
      return isLabel;
    }
    if (node.tagName === 'A' && ![node.textContent, `/${node.textContent}`].includes(node.getAttribute('href') ?? '')) {
      return false;
    }
    const mark = next(INLINE_MARKS[node.tagName]);
    if (mark !== undefined) {
      return take(mark) && takeContent(node) && take(mark);
    }
    // A block must not end within a word.
    return takeBlank() && takeBlock(node) && /^([ \t\n]|$)/.test(rest);
  });
  const takeBlock = (/** @type {Element} */ block) => {
    switch (block.tagName) {
      case 'LI': {
        const isNumbered = block.parentElement?.tagName === 'OL';
        const isMarked = isNumbered ? take(`${block.getAttribute('value')}`) && take(next(/^[.)]/)) : take(next(/^[-*]/));
        return isMarked && takeContent(block);
      }
      case 'BLOCKQUOTE': {
        const lines = next(/^>.*(\n>.*)*/);
        return take(lines) && showsMarkdown(block, `${lines}`.replace(/^>/gm, ''));
      }
      case 'PRE': {
        const fence = next(/^(`{3,}|~{3,})/);
        const code = unindented(block.textContent ?? '').replace(/^[ \t\n]+/, '');
        return !block.children.length && take(fence) && takeBlank() && take(code) && takeBlank() && take(fence);
      }
      default:
        return take(next(BLOCK_MARKS[block.tagName])) && takeContent(block);
    }
  };
  return takeContent(element) && takeBlank() && rest === '';
}
