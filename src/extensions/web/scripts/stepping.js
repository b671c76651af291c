// Signs what people do with a proposal besides voting: they cancel it, open it, appeal against it, decide an appeal,
// or report on its effect.

import { enhance } from './patching.js';
import { sendSigned } from './sending.js';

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
  form.addEventListener('submit', async (event) => {
    event.preventDefault();
    const target = /** @type {HTMLButtonElement | null} */ (event.submitter)?.name === 'copy' ? `/propose?copy=${proposal}` : next;
    const members = commandMembers(form);
    const answer = await sendSigned(form, (client) => (
      step ? client.step(proposal, step) : client.act(command, route.replace('{id}', proposal), members, { proposal })
    ));
    if (answer !== undefined) {
      location.replace(target);
    }
  });
}

enhance('form[data-step], form[data-command]', enableStepping);
