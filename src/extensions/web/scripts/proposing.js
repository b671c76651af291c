// Signs a proposal that its author has checked.

import { parseExactly } from './keys/digits.js';
import { showState } from './reading.js';
import { signingClient, untilAnswered } from './sending.js';
import { showsSettings } from './settings.js';
import { differences } from './shown.js';
import { fetchForDraft } from './submitting.js';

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
    const client = await signingClient(draft && fetchForDraft(draft, button.dataset.version ?? ''));
    if (!client) {
      showState(form, 'no-key');
      return;
    }
    showState(form, 'sending');
    const id = await untilAnswered(form, client, async () => (
      // A draft has its own name for this, which changes after each refusal.
      client.propose(parseExactly(button.value), { name: draft ? (await client.get(`/drafts/${draft}`)).submission_id : name, exact: true })
    ));
    if (id) {
      location.replace(`/${id.proposal_id ?? id}`);
    }
  });
}

for (const button of /** @type {NodeListOf<HTMLButtonElement>} */ (document.querySelectorAll('button[name=document]'))) {
  enableProposing(/** @type {HTMLFormElement} */ (button.form), button);
}
