// Signs what people do with a proposal besides voting: they cancel it, open it, appeal against it, or decide an appeal.

import { showState } from './reading.js';
import { signingClient, untilAnswered } from './sending.js';

/**
 * Returns the members of an appeal, or of the decision on one.
 * @param {HTMLFormElement} form
 */
function appealMembers(form) {
  const { revote, ...texts } = Object.fromEntries([...new FormData(form)].map(([name, value]) => [name, `${value}`.trim()]));
  return revote ? { ...texts, revote: revote === 'true' } : texts;
}

/** @param {HTMLFormElement} form */
function enableStepping(form) {
  const { proposal = '', step = '', appeal = '', route = '' } = form.dataset;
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
    const next = /** @type {HTMLButtonElement | null} */ (event.submitter)?.name === 'copy' ? `/propose?copy=${proposal}` : `/${proposal}`;
    const client = await signingClient();
    showState(form, client ? 'sending' : 'no-key');
    const answer = client && await untilAnswered(form, client, () => (
      step ? client.step(proposal, step) : client.act(appeal, route.replace('{id}', proposal), appealMembers(form), { proposal })
    ));
    isSending = answer !== undefined;
    if (isSending) {
      location.replace(next);
    }
  });
}

document.querySelectorAll('form[data-step], form[data-appeal]').forEach((form) => enableStepping(/** @type {HTMLFormElement} */ (form)));
