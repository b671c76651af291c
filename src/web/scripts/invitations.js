// The list of invitations: who has not joined yet, with their links, and who has.

import { dateAndTime, enableCopying, fillIn, onClick, showIf, showProblem } from './controls.js';
import { askRegistrar } from './registrar.js';

/** @typedef {import('./identity.js').Identity} Identity */

// The most ids whose names the API returns at once.
const NAMES_MAX = 100;

/**
 * Whether the registrar mails a link, or why not, by id. It says this only when it invites.
 * @type {Map<string, string>}
 */
export const mailStates = new Map();

/**
 * Replaces the rows of a list with a copy of its template for each item.
 * @template T
 * @param {Element} within
 * @param {string} name
 * @param {T[]} items
 * @param {(row: HTMLElement, item: T) => void} fill
 */
export function fillList(within, name, items, fill) {
  const template = /** @type {HTMLTemplateElement} */ (within.querySelector(`[data-list="${name}"] > template`));
  template.parentElement?.replaceChildren(template, ...items.map((item) => {
    const row = /** @type {HTMLElement} */ (document.importNode(template.content, true).firstElementChild);
    fill(row, item);
    return row;
  }));
}

/**
 * Shows the page's message for passing on a link, and lets a button copy it.
 * @param {Element} within
 * @param {Record<string, string>} values
 */
export function offerMessage(within, values) {
  const pattern = document.querySelector('[data-message]')?.getAttribute('data-message') ?? '';
  const message = pattern.replace(/\{(\w+)\}/g, (place, name) => values[name] ?? place);
  fillIn(within, 'message', message);
  enableCopying(within, () => message);
}

/**
 * Returns the names of members as all pages show them, by id.
 * @param {string[]} ids
 */
async function readLabels(ids) {
  const [all, labels] = [[...new Set(ids)], new Map()];
  while (all.length) {
    const answer = await fetch(`/read/people/names?ids=${all.splice(0, NAMES_MAX)}`);
    const { people, detail } = await answer.json();
    if (!answer.ok) {
      throw new Error(detail);
    }
    for (const { agent_id: id, name, distinction, status } of people) {
      labels.set(id, `${name}${distinction ? ` (${distinction})` : ''}${status === 'removed' ? ' (former member)' : ''}`);
    }
  }
  return labels;
}

/** @param {string} time in the format of RFC 3339 */
const localTime = (time) => dateAndTime(Date.parse(time) / 1000);

/**
 * @param {HTMLElement} row
 * @param {any} invitation
 * @param {Map<string, string>} labels
 */
function fillInvitation(row, invitation, labels) {
  const { agent_id: id, asked_by: asker, purpose, state, link } = invitation;
  const [name, until] = [labels.get(id) ?? invitation.name ?? id, localTime(invitation.expires_at)];
  fillIn(row, 'name', name);
  fillIn(row, 'created', localTime(invitation.created_at));
  fillIn(row, 'until', until);
  if (asker) {
    fillIn(row, 'asker', labels.get(asker) ?? asker);
  }
  const joins = purpose === 'join';
  const conditions = { joins, replaces: !joins, open: state === 'open', expired: state === 'expired', link: joins && link };
  ['queued', 'mailed_before', 'limit_reached', 'invalid'].forEach((mail) => showIf(row, mail, mailStates.get(id) === mail));
  Object.entries(conditions).forEach(([condition, holds]) => showIf(row, condition, holds));
  offerMessage(row, { name, until, link });
}

/**
 * Shows the invitations of the reader's space.
 * @param {Identity} identity
 * @param {any[]} earlier the invitations of the pages before `cursor`
 * @param {string} [cursor]
 */
export async function showInvitations(identity, earlier = [], cursor = undefined) {
  const part = /** @type {HTMLElement} */ (document.querySelector('[data-invitations]'));
  const { invitations, next_cursor: next } = await askRegistrar(identity, '/invitations/list', { cursor });
  const all = [...earlier, ...invitations].sort((a, b) => (a.name ?? '').localeCompare(b.name ?? ''));
  const waiting = all.filter(({ purpose, state }) => state === 'open' || (purpose === 'join' && state === 'expired'));
  const labels = await readLabels(waiting.flatMap(({ agent_id: id, asked_by: asker, purpose }) => (
    [asker, purpose === 'key' && id].filter(Boolean)
  )));
  fillIn(part, 'waiting', `${waiting.length}${next ? '+' : ''}`);
  fillList(part, 'waiting', waiting, (row, invitation) => {
    fillInvitation(row, invitation, labels);
    for (const action of ['renew', 'revoke']) {
      onClick(row, action, async (button) => {
        if (confirm(button.dataset.question)) {
          await askRegistrar(identity, `/invitations/${action}`, { agent_id: invitation.agent_id });
          mailStates.delete(invitation.agent_id);
          await showInvitations(identity);
          part.querySelector('h2')?.focus();
        }
      });
    }
  });
  showJoined(part, all.filter(({ purpose, state }) => purpose === 'key' || state === 'used'), next);
  showIf(part, 'next', next);
  onClick(part, 'more', () => showInvitations(identity, all, next));
}

/**
 * Counts the people who have joined. Their names are read when the reader opens the list.
 * @param {HTMLElement} part
 * @param {any[]} joined
 * @param {unknown} hasMore
 */
function showJoined(part, joined, hasMore) {
  const details = /** @type {HTMLDetailsElement} */ (part.querySelector('[data-joined]'));
  fillIn(details, 'joined', `${joined.length}${hasMore ? '+' : ''}`);
  const show = async () => {
    const labels = await readLabels(joined.map(({ agent_id: id }) => id));
    fillList(details, 'joined', joined, (row, { agent_id: id, purpose, ended_at: at }) => {
      row.querySelector('a')?.setAttribute('href', `/members/${id}`);
      fillIn(row, 'name', labels.get(id) ?? id);
      fillIn(row, 'at', purpose === 'join' ? localTime(at) : '');
    });
  };
  details.ontoggle = () => details.open && show().catch(showProblem);
  details.dispatchEvent(new Event('toggle'));
}
