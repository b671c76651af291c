// Invites people, and creates replacement links. The registrar does both on the reader's signed request.

import { fillIn, onClick, showIf, showProblem } from '../controls.js';
import { readIdentity } from '../keys/identity.js';
import { fillList, mailStates, offerMessage, showInvitations, withLanguage } from './invitations.js';
import { figure } from '../locale.js';
import { say } from '../messages.js';
import { showState } from '../reading.js';
import { askRegistrar } from './registrar.js';

/**
 * @typedef {import('../keys/identity.js').Identity} Identity
 * @typedef {{ namesakes?: boolean, returning?: boolean }} Exceptions whom to invite although their names are known
 * @typedef {(confirm: boolean, exceptions: Exceptions) => Promise<any>} InviteRequest
 */

const LIST_BYTES_MAX = 20 * 2 ** 20;
// A long list takes minutes to upload and to invite.
const LIST_ANSWER_MS = 900_000;
const PREVIEW_ROWS_MAX = 100;

/**
 * Shows the parts of the page for a state, and moves the focus to the first of them.
 * @param {HTMLElement} page
 * @param {string} state
 */
function enter(page, state) {
  showState(page, state);
  const part = /** @type {HTMLElement} */ (page.querySelector(`[data-state="${state}"]`));
  (part ?? page.querySelector('textarea')).focus();
  return part;
}

/**
 * Reads a line like `Ann Lee, ann@example.org`, `Ann Lee <ann@example.org>` or `Ann Lee (ann@example.org)`.
 * @param {string} line
 */
function typedPerson(line) {
  const [, name = line, email] = line.match(/^(.*?)[\s,;<([]*([^\s,;<>()[\]]+@[^\s,;<>()[\]]+)[\s,;>)\]]*$/) ?? [];
  return { name: name.trim(), email };
}

/**
 * Returns the request for what the form contains. A file is read once, so that exactly the checked list is invited.
 * @param {Identity} identity
 * @param {HTMLFormElement} form
 * @returns {Promise<InviteRequest>}
 */
async function requestOf(identity, form) {
  const fields = new FormData(form);
  const [lines, file] = [String(fields.get('names')).trimEnd(), /** @type {File} */ (fields.get('list'))];
  if (Boolean(lines) === Boolean(file.name)) {
    throw new Error(lines ? say('script-names-and-list') : say('script-no-names'));
  }
  if (lines) {
    // Empty lines are sent too, since the answer counts lines.
    const people = lines.split('\n').map(typedPerson);
    return (confirm, exceptions) => askRegistrar(identity, withLanguage('/invitations'), { people, confirm, ...exceptions }, LIST_ANSWER_MS);
  }
  if (file.size > LIST_BYTES_MAX) {
    throw new Error(say('script-list-too-large'));
  }
  const list = new Blob([await file.arrayBuffer()]);
  // The browser cannot read a file again once it was corrected, so it has to be chosen again.
  /** @type {HTMLInputElement} */ (form.elements.namedItem('list')).value = '';
  const encoding = fields.get('encoding') ? `&encoding=${fields.get('encoding')}` : '';
  return (confirm) => askRegistrar(identity, withLanguage(`/invitations/upload?confirm=${confirm}${encoding}`), list, LIST_ANSWER_MS);
}

/**
 * @param {HTMLElement} preview
 * @param {any} plan the registrar's answer
 */
function showPlan(preview, plan) {
  const { problem_count: problemCount, counts, people } = plan;
  /** @type {(row: HTMLElement, text: string) => void} */
  const asText = (row, text) => { row.textContent = text; };
  for (const name of ['understood', 'problems']) {
    fillList(preview, name, plan[`${name}_messages`] ?? plan[name], asText);
  }
  const figures = { problems: problemCount, new: counts.new, known: counts.invited, members: counts.member };
  Object.entries(figures).forEach(([name, count]) => fillIn(preview, name, figure(count)));
  fillList(preview, 'people', people.slice(0, PREVIEW_ROWS_MAX), (row, /** @type {any} */ person) => {
    fillIn(row, 'name', person.name);
    fillIn(row, 'address', person.email ?? '');
    fillIn(row, 'weight', person.weight);
    showIf(row, 'weight', person.weight > 1);
    ['new', 'invited', 'member', 'removed'].forEach((state) => showIf(row, state, person.state === state));
  });
  showIf(preview, 'problems', problemCount);
  showIf(preview, 'people', people.length);
  // The page has this part only if some votes ignore weights.
  preview.querySelector('[data-if=weights]')?.toggleAttribute('hidden', !people.some((/** @type {any} */ it) => it.weight > 1));
  showIf(preview, 'more', people.length > PREVIEW_ROWS_MAX);
  showIf(preview, 'invites', !problemCount && counts.new + counts.invited);
}

/**
 * @param {HTMLElement} result
 * @param {any} invited the registrar's answer
 */
function showInvited(result, { counts, people, table }) {
  const { mailed = 0 } = counts;
  people.forEach((/** @type {any} */ person) => mailStates.set(person.agent_id, person.mail));
  fillIn(result, 'invited', figure(counts.new));
  fillIn(result, 'mailed', figure(mailed));
  showIf(result, 'mailed', mailed);
  showIf(result, 'unmailed', mailed < counts.new + counts.invited);
  showIf(result, 'table', table);
  result.querySelector('a')?.setAttribute('href', URL.createObjectURL(new Blob([table], { type: 'text/csv' })));
}

/**
 * @param {HTMLElement} page
 * @param {Identity} identity
 */
async function enableInviting(page, identity) {
  const form = /** @type {HTMLFormElement} */ (page.querySelector('form'));
  /** @type {(request: InviteRequest, exceptions: Exceptions) => Promise<void>} */
  const check = async (request, exceptions) => {
    const plan = await request(false, exceptions);
    const preview = enter(page, 'preview');
    showPlan(preview, plan);
    const { invited: waiting, member, removed } = plan.counts;
    for (const [exception, count] of Object.entries({ namesakes: waiting + member, returning: removed })) {
      showIf(preview, exception, count && form.querySelector('textarea')?.value);
      onClick(preview, exception, () => check(request, { ...exceptions, [exception]: true }));
    }
    onClick(preview, 'invite', async () => {
      const invited = await request(true, exceptions);
      form.reset();
      showInvited(enter(page, 'invited'), invited);
      await showInvitations(identity);
    });
  };
  onClick(page, 'check', async () => check(await requestOf(identity, form), {}));
  onClick(page, 'back', async () => enter(page, 'form'));
  const languages = /** @type {HTMLSelectElement | null} */ (page.querySelector('select[name=language]'));
  languages?.addEventListener('change', () => {
    // The choice must outlast each reset of the form.
    const { value } = languages;
    [...languages.options].forEach((option) => { option.defaultSelected = option.value === value; });
    showInvitations(identity).catch(showProblem);
  });
  showState(page, 'form');
  await showInvitations(identity);
}

/**
 * @param {HTMLElement} page
 * @param {Identity} identity
 */
function enableReplacing(page, identity) {
  showState(page, 'form');
  onClick(page, 'replace', async () => {
    const { link } = await askRegistrar(identity, '/invitations/replace-key', { agent_id: page.dataset.member });
    offerMessage(enter(page, 'link'), { name: page.dataset.name ?? '', link });
  });
}

/** @param {HTMLElement} page */
async function startInviting(page) {
  const identity = await readIdentity();
  if (!identity?.registrar) {
    showState(page, identity ? 'no-registrar' : 'no-key');
  } else if (new URL(identity.registrar).origin !== location.origin && identity.registrar !== page.dataset.registrar) {
    // The policy of the page has to name the registrar.
    location.replace(`?${new URLSearchParams({ registrar: identity.registrar })}`);
  } else {
    await (page.dataset.member ? enableReplacing : enableInviting)(page, identity);
  }
}

document.querySelectorAll('[data-registrar]').forEach((page) => startInviting(/** @type {HTMLElement} */ (page)).catch(showProblem));
