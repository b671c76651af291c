// Signs the acts of a meeting, and the proposals that its pages have written, as pages/meetings/form.rs describes.

import { parseExactly } from './keys/digits.js';
import { showState } from './reading.js';
import { signingClient, untilAnswered } from './sending.js';

/** @typedef {import('../../../../clients/js/base.js').BaseClient} BaseClient */

/**
 * @param {HTMLFormElement} form
 * @param {BaseClient} client
 */
function sendAct(form, client) {
  const data = new FormData(form);
  const [[name = '', { meeting, ...members }] = ['', {}]] = Object.entries(JSON.parse(String(data.get('signs'))));
  for (const [member, value] of Object.entries(members)) {
    if (Array.isArray(value) && !value.length) {
      members[member] = data.getAll(member);
    } else if (value === null) {
      members[member] = data.getAll(member).join('\n').trim() || null;
    }
  }
  return client.act(name, (form.dataset.route ?? '').replace('{id}', meeting), members, meeting ? { meeting } : {});
}

/** @param {HTMLFormElement} form */
function enableSigning(form) {
  // The cluster creates a proposal only once, however often it is sent with this name.
  const name = crypto.randomUUID();
  let isSending = false;
  form.addEventListener('submit', async (event) => {
    event.preventDefault();
    const client = await signingClient();
    if (!client || isSending) {
      showState(form, client ? 'sending' : 'no-key');
      return;
    }
    isSending = true;
    showState(form, 'sending');
    const text = new FormData(form).get('document');
    const answer = await untilAnswered(form, client, () => (
      text ? client.propose(parseExactly(String(text)), { name, exact: true }) : sendAct(form, client)
    ));
    isSending = false;
    if (answer !== undefined) {
      const made = text ? `/${answer.proposal_id ?? answer}` : `/meetings/${answer?.meeting_id}`;
      location.replace(form.dataset.next || made);
    }
  });
}

document.querySelectorAll('form[data-next]').forEach((form) => enableSigning(/** @type {HTMLFormElement} */ (form)));

// The node does not know the reader's time zone, so each time is also sent as an instant.
for (const input of /** @type {NodeListOf<HTMLInputElement>} */ (document.querySelectorAll('[type=datetime-local]'))) {
  input.form?.addEventListener('formdata', ({ formData }) => {
    formData.set(`${input.name}-instant`, input.value && new Date(input.value).toISOString());
  });
}
for (const zone of document.querySelectorAll('[data-zone]')) {
  zone.textContent = Intl.DateTimeFormat().resolvedOptions().timeZone;
}
