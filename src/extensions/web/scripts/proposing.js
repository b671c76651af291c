// Signs a proposal that its author has checked.

import { parseExactly } from './keys/digits.js';
import { showState } from './reading.js';
import { Outdated, sendSigned } from './sending.js';
import { showsSettings } from './settings.js';
import { differences } from './shown.js';
import { fetchForDraft } from './submitting.js';

/**
 * Returns the name under which a draft is submitted, which changes after each refusal. Fails if the draft has changed since
 * the page was made.
 * @type {(client: import('../../../../clients/js/base.js').BaseClient, id: string, checked: DOMStringMap) => Promise<string>}
 */
async function submissionName(client, id, { version = '', settings }) {
  const draft = await client.get(`/drafts/${id}?${new URLSearchParams({ after: version })}`);
  const hasChanged = Object.values(draft.changes ?? {}).some((splices) => splices.length) || `${draft.method ?? ''} ${draft.period_s ?? 0}` !== settings;
  if (hasChanged && !draft.submission) {
    throw new Outdated();
  }
  return draft.submission_id;
}

/**
 * @param {HTMLFormElement} form
 * @param {HTMLButtonElement} button has the document as its value
 */
function enableProposing(form, button) {
  // The cluster creates the proposal only once, however often it is sent with this name.
  const name = crypto.randomUUID();
  button.addEventListener('click', async (event) => {
    event.preventDefault();
    const text = JSON.parse(button.value);
    if (differences(document, { id: '', document: text, terms: {}, ballot: {} }).length || !showsSettings(document, text)) {
      showState(form, 'different');
      return;
    }
    const draft = text.metadata?.draft?.id;
    const id = await sendSigned(form, async (client) => (
      client.propose(parseExactly(button.value), { name: draft ? await submissionName(client, draft, button.dataset) : name, exact: true })
    ), draft && fetchForDraft(draft, button.dataset.version ?? ''));
    if (id) {
      location.replace(`/${id.proposal_id ?? id}`);
    }
  });
}

for (const button of /** @type {NodeListOf<HTMLButtonElement>} */ (document.querySelectorAll('button[name=document]'))) {
  enableProposing(/** @type {HTMLFormElement} */ (button.form), button);
}
