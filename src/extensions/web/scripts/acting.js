// Signs governance commands, like delegating a vote. The fields of a form are the members of the command's document.

import { canonical, sha256 } from '../../../../clients/js/signing.js';
import { enhance } from './patching.js';
import { sendSigned } from './sending.js';

/**
 * Removes an agent. This command has claims of its own instead of a document.
 * @param {import('../../../../clients/js/base.js').BaseClient} client
 * @param {string} agent
 */
async function removeAgent(client, agent) {
  const signature = await client.key?.sign('aegis-command+jws', {
    aud: await sha256(client.genesis), sub: client.agent, command: 'remove_agent', agent, jti: crypto.randomUUID(),
    iat: Math.floor(Date.now() / 1000), seq: Date.now() * 1000,
  });
  return client.send({ method: 'DELETE', path: `/agents/${encodeURIComponent(agent)}`, body: canonical({ signature }) });
}

/** @param {HTMLFormElement} form */
function enableActing(form) {
  form.addEventListener('submit', async (event) => {
    event.preventDefault();
    const { act = '', route = '', next } = form.dataset;
    // An empty field stands for a member that is left out, which the signed document contains as `null`.
    const fields = [...new FormData(form)].map(([name, value]) => [name, String(value) || null]);
    const { agent, space, erasure, ...members } = Object.fromEntries(fields);
    const inPath = { ...agent && { agent }, ...space && { space }, ...erasure && { erasure } };
    const path = route.replace('{id}', encodeURIComponent(agent ?? space ?? erasure ?? ''));
    const answer = await sendSigned(form, (client) => (act === 'remove_agent' ? removeAgent(client, agent) : client.act(act, path, members, inPath)));
    if (answer === undefined) {
      return;
    }
    if (next) {
      location.replace(next);
    } else {
      location.reload();
    }
  });
}

enhance('form[data-act]', enableActing);
