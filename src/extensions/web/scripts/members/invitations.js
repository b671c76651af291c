// The list of invitations: who has not joined yet, with their links, and who has.

import { Refused } from '../../../../../clients/js/errors.js';
import { enableCopying, fillIn, onClick, showIf } from '../controls.js';
import { dateAndTime, figure, localeOf } from '../locale.js';
import { LANGUAGE, say } from '../messages.js';
import { askRegistrar } from './registrar.js';
import { askNode } from '../requests.js';

/** @typedef {import('../keys/identity.js').Identity} Identity */

// The most ids whose names the API returns at once.
const NAMES_MAX = 100;
// The most people in each of the two lists, and the number from which the list has a search field.
const ROWS_MAX = 50;
const SEARCH_FROM = 6;

// Counts how often the invitations were read, so that a slow answer cannot replace a newer one.
let readings = 0;

/**
 * Whether the registrar mails a link, or why not, by id. It says this only when it invites.
 * @type {Map<string, string>}
 */
export const mailStates = new Map();

/** The option for the language in which people are invited. The page for a replacement link has none. */
const chosenLanguage = () => /** @type {HTMLOptionElement | null} */ (document.querySelector('select[name=language] :checked'));

/**
 * Adds the language of the invitations to the path of a request that creates links.
 * @param {string} path
 */
export const withLanguage = (path) => `${path}${path.includes('?') ? '&' : '?'}language=${chosenLanguage()?.value ?? LANGUAGE}`;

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
  const pattern = chosenLanguage()?.dataset.message ?? document.querySelector('[data-message]')?.getAttribute('data-message') ?? '';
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
    const answer = await askNode(`/read/people/names?ids=${all.splice(0, NAMES_MAX)}`);
    const content = await answer.json();
    if (!answer.ok) {
      throw new Refused(content);
    }
    for (const { agent_id: id, name, distinction, status } of content.people) {
      labels.set(id, [name, distinction && `(${distinction})`, status === 'removed' && say('member-former-member')].filter(Boolean).join(' '));
    }
  }
  return labels;
}

/** @type {(invitation: any, labels: Map<string, string>) => string} */
const nameOf = ({ agent_id: id, name }, labels) => labels.get(id) ?? name ?? id;

/**
 * @param {string} time in the format of RFC 3339
 * @param {string} [language]
 */
const localTime = (time, language) => dateAndTime(Date.parse(time) / 1000, language);

/**
 * @param {HTMLElement} row
 * @param {any} invitation
 * @param {Map<string, string>} labels
 */
function fillInvitation(row, invitation, labels) {
  const { agent_id: id, asked_by: asker, purpose, state, link } = invitation;
  const name = nameOf(invitation, labels);
  fillIn(row, 'name', name);
  fillIn(row, 'created', localTime(invitation.created_at));
  fillIn(row, 'until', localTime(invitation.expires_at));
  if (asker) {
    fillIn(row, 'asker', labels.get(asker) ?? asker);
  }
  const joins = purpose === 'join';
  const conditions = { joins, replaces: !joins, open: state === 'open', expired: state === 'expired', link: joins && link };
  ['queued', 'mailed_before', 'limit_reached', 'invalid'].forEach((mail) => showIf(row, mail, mailStates.get(id) === mail));
  Object.entries(conditions).forEach(([condition, holds]) => showIf(row, condition, holds));
  offerMessage(row, { name, until: localTime(invitation.expires_at, chosenLanguage()?.value), link });
}

/** @param {string} text */
const folded = (text) => text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();

/**
 * Lists the open and expired invitations that match the search field.
 * @param {HTMLElement} part
 * @param {Identity} identity
 * @param {any[]} waiting
 * @param {Map<string, string>} labels
 */
function showWaiting(part, identity, waiting, labels) {
  const search = /** @type {HTMLInputElement} */ (part.querySelector('[type=search]'));
  search.oninput = () => showWaiting(part, identity, waiting, labels);
  const words = folded(search.value).split(/\s+/);
  const matches = waiting.filter((invitation) => words.every((word) => folded(nameOf(invitation, labels)).includes(word)));
  fillList(part, 'waiting', matches.slice(0, ROWS_MAX), (row, invitation) => {
    fillInvitation(row, invitation, labels);
    for (const action of ['renew', 'revoke']) {
      onClick(row, action, async (button) => {
        if (confirm(button.dataset.question)) {
          const path = action === 'renew' ? withLanguage('/invitations/renew') : '/invitations/revoke';
          await askRegistrar(identity, path, { agent_id: invitation.agent_id });
          mailStates.delete(invitation.agent_id);
          // Its link has ended, and a long list takes a while to read again.
          row.remove();
          await showInvitations(identity);
          part.querySelector('h2')?.focus();
        }
      });
    }
  });
  fillIn(part, 'matches', figure(matches.length));
  showIf(part, 'many', waiting.length >= SEARCH_FROM || search.value);
  showIf(part, 'unlisted', matches.length > ROWS_MAX);
  showIf(part, 'unmatched', search.value && !matches.length);
}

/**
 * Shows the invitations of the reader's space. When the page opens, the beginning of a long list appears while the rest is read.
 * @param {Identity} identity
 */
export async function showInvitations(identity) {
  const part = /** @type {HTMLElement} */ (document.querySelector('[data-invitations]'));
  readings += 1;
  const reading = readings;
  /** @type {(all: any[], more: string) => Promise<void>} */
  const show = async (all, more) => {
    const waiting = all.filter(({ purpose, state }) => state === 'open' || (purpose === 'join' && state === 'expired'));
    const joined = all.filter(({ purpose, state }) => purpose === 'key' || state === 'used');
    /** @type {(invitation: any) => string} */
    const joinedAt = ({ purpose, ended_at: at }) => (purpose === 'join' ? at : '');
    const latest = joined.sort((a, b) => joinedAt(b).localeCompare(joinedAt(a))).slice(0, ROWS_MAX);
    const members = [...latest, ...waiting.filter(({ purpose }) => purpose === 'key')].map(({ agent_id: id }) => id);
    const labels = await readLabels([...members, ...waiting.flatMap(({ asked_by: asker }) => asker ?? [])]);
    if (reading !== readings) {
      return;
    }
    const { compare } = new Intl.Collator(localeOf());
    showWaiting(part, identity, waiting.sort((a, b) => compare(nameOf(a, labels), nameOf(b, labels))), labels);
    fillList(part, 'joined', latest, (row, invitation) => {
      row.querySelector('a')?.setAttribute('href', `/members/${invitation.agent_id}`);
      fillIn(row, 'name', nameOf(invitation, labels));
      fillIn(row, 'at', joinedAt(invitation) && localTime(joinedAt(invitation)));
    });
    fillIn(part, 'waiting', figure(waiting.length) + more);
    fillIn(part, 'joined', figure(joined.length) + more);
    showIf(part, 'earlier', joined.length > ROWS_MAX);
  };
  const all = [];
  for (let cursor; reading === readings;) {
    const { invitations, next_cursor: next } = await askRegistrar(identity, '/invitations/list', { cursor });
    all.push(...invitations);
    if (!next || (!cursor && reading === 1)) {
      await show(all, next ? '+' : '');
    }
    if (!next) {
      return;
    }
    cursor = next;
  }
}
