// Signs the acts of a meeting, and the proposals that its pages have written, as pages/meetings/form.rs describes.

import { parseExactly } from './keys/digits.js';
import { enhance } from './patching.js';
import { showState } from './reading.js';
import { sendSigned } from './sending.js';

/**
 * Returns the name of a form's act, and its members.
 * @param {FormData} data
 * @returns {[string, Record<string, any>]}
 */
function actOf(data) {
  const [[name = '', members] = ['', {}]] = Object.entries(JSON.parse(String(data.get('signs') ?? '{}')));
  for (const [member, value] of Object.entries(members)) {
    if (Array.isArray(value) && !value.length) {
      members[member] = data.getAll(member);
    } else if (value === null || value === '') {
      members[member] = data.getAll(member).join('\n').trim() || value;
    }
  }
  return [name, members];
}

/** @param {HTMLFormElement} form */
function enableSigning(form) {
  // The cluster creates a proposal only once, however often it is sent with this name.
  const name = crypto.randomUUID();
  form.addEventListener('submit', async (event) => {
    event.preventDefault();
    const data = new FormData(form);
    const [text, [act, { meeting, ...members }]] = [data.get('document'), actOf(data)];
    if (Object.values(members).includes('')) {
      showState(form, 'incomplete');
      return;
    }
    const answer = await sendSigned(form, (client) => (text
      ? client.propose(parseExactly(String(text)), { name, exact: true })
      : client.act(act, (form.dataset.route ?? '').replace('{id}', meeting), members, meeting ? { meeting } : {})));
    if (answer !== undefined) {
      const made = text ? `/${answer.proposal_id ?? answer}` : `/meetings/${answer?.meeting_id}`;
      location.replace(form.dataset.next || made);
    }
  });
}

enhance('form[data-next]', enableSigning);

// The node does not know the reader's time zone, so each time is also sent as an instant.
for (const input of /** @type {NodeListOf<HTMLInputElement>} */ (document.querySelectorAll('[type=datetime-local]'))) {
  input.form?.addEventListener('formdata', ({ formData }) => {
    formData.set(`${input.name}-instant`, input.value && new Date(input.value).toISOString());
  });
}
for (const zone of document.querySelectorAll('[data-zone]')) {
  zone.textContent = Intl.DateTimeFormat().resolvedOptions().timeZone;
}
