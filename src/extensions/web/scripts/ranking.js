// A ranking by taps or keys. It moves rows that the node has written, and writes none.

import { say } from './messages.js';

/**
 * Returns the ranked options, best first. Options with the same rank are in an array of their own.
 * @param {ParentNode} form
 */
export function rankingOf(form) {
  /** @type {string[][]} */
  const ranks = [];
  for (const row of /** @type {NodeListOf<HTMLElement>} */ (form.querySelectorAll('.ranks.mine > li'))) {
    const id = row.dataset.option ?? '';
    const tie = /** @type {HTMLInputElement | null} */ (row.querySelector('[data-tie]'));
    if (tie?.checked && ranks.length) {
      ranks.at(-1)?.push(id);
    } else {
      ranks.push([id]);
    }
  }
  return ranks.map((rank) => (rank.length > 1 ? rank : rank[0] ?? ''));
}

/**
 * Lets the voter rank the options of a form. `changed` runs after each change.
 * @param {HTMLFormElement} form
 * @param {(string | string[])[]} ranking the ranks with which the form begins
 * @param {() => void} changed
 */
export function enableRanking(form, ranking, changed) {
  const [mine, rest] = form.querySelectorAll('.ranks');
  if (!mine || !rest) {
    return;
  }
  const places = (form.dataset.places ?? '').split(' ');
  const rows = [...form.querySelectorAll('.ranks > li')];
  const name = (/** @type {Element} */ row) => row.querySelector('[data-signed]')?.textContent ?? '';
  /** @type {Record<string, (row: Element) => void>} */
  const moves = {
    add: (row) => mine.append(row),
    out: (row) => rest.append(row),
    up: (row) => row.previousElementSibling?.before(row),
    down: (row) => row.nextElementSibling?.after(row),
  };
  const refresh = () => {
    const ranked = [...mine.children];
    for (const row of rows) {
      const place = ranked.indexOf(row);
      const button = (/** @type {string} */ move) => (
        /** @type {HTMLButtonElement} */ (row.querySelector(`[data-move=${move}]`))
      );
      button('up').disabled = place === 0;
      button('down').disabled = place === ranked.length - 1;
      row.querySelector('.tie')?.toggleAttribute('hidden', place < 1);
    }
  };
  form.addEventListener('click', ({ target }) => {
    const button = /** @type {HTMLElement | null} */ (/** @type {Element} */ (target).closest('[data-move]'));
    const row = button?.closest('li');
    if (!button || !row) {
      return;
    }
    const beside = row.nextElementSibling ?? row.previousElementSibling;
    const move = button.dataset.move ?? '';
    moves[move]?.(row);
    refresh();
    changed();
    // The focus stays on the row that was moved, or goes to where the next option is chosen.
    const next = ['add', 'out'].includes(move) && beside ? beside : row;
    const usable = (/** @type {Element} */ within) => (
      [button, .../** @type {NodeListOf<HTMLButtonElement>} */ (within.querySelectorAll('button'))]
        .find((other) => within.contains(other) && other.offsetParent && !(/** @type {any} */ (other).disabled))
    );
    (usable(next) ?? usable(row))?.focus();
    const place = places[[...mine.children].indexOf(row)];
    const status = form.querySelector('[data-moved]');
    if (status) {
      status.textContent = say('language-labelled', { label: name(row), value: place ?? '–' });
    }
  });
  mine.addEventListener('change', changed);
  for (const rank of ranking) {
    [rank].flat().forEach((id, place) => {
      const row = rest.querySelector(`[data-option="${CSS.escape(id)}"]`);
      Object.assign(row?.querySelector('[data-tie]') ?? {}, { checked: place > 0 });
      mine.append(row ?? '');
    });
  }
  refresh();
}
