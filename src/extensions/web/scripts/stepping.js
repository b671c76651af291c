// Signs what people do with a proposal besides voting: they cancel it, open it, appeal against it, decide an appeal,
// or report on its effect.

import { showState } from './reading.js';
import { signingClient, untilAnswered } from './sending.js';

/**
 * Returns the members of an appeal, of the decision on one, or of a report.
 * @param {HTMLFormElement} form
 */
function commandMembers(form) {
  return Object.fromEntries([...new FormData(form)].map(([name, value]) => (
    [name, ['revote', 'effective'].includes(name) ? value === 'true' : `${value}`.trim()]
  )));
}

/** @param {HTMLFormElement} form */
function enableStepping(form) {
  const { proposal = '', step = '', command = '', route = '', next = `/${proposal}` } = form.dataset;
  const text = form.querySelector('textarea');
  let isSending = false;
  // The browser's history keeps the text for Back and for a reload.
  const keep = () => text && history.replaceState({ ...history.state, [text.name]: text.value }, '');
  if (text) {
    text.value ||= history.state?.[text.name] ?? '';
    text.addEventListener('change', keep);
    addEventListener('beforeunload', keep);
  }
  form.addEventListener('submit', async (event) => {
    event.preventDefault();
    if (isSending) {
      return;
    }
    isSending = true;
    const target = /** @type {HTMLButtonElement | null} */ (event.submitter)?.name === 'copy' ? `/propose?copy=${proposal}` : next;
    const client = await signingClient();
    showState(form, client ? 'sending' : 'no-key');
    const answer = client && await untilAnswered(form, client, () => (
      step ? client.step(proposal, step) : client.act(command, route.replace('{id}', proposal), commandMembers(form), { proposal })
    ));
    isSending = answer !== undefined;
    if (isSending) {
      location.replace(target);
    }
  });
}

document.querySelectorAll('form[data-step], form[data-command]').forEach((form) => enableStepping(/** @type {HTMLFormElement} */ (form)));
