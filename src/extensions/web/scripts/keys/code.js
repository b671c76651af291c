// The page that makes a recovery code, and shows it until the member has saved it.

import { enableCopying, fillIn, onClick, showIf, showProblem } from '../controls.js';
import { pageFor, registration, withRegistrar } from './devices.js';
import { readerIdentity } from './identity.js';
import { dateAndTime } from '../locale.js';
import { updateIdentity } from '../members/people.js';
import { showState } from '../reading.js';
import { keyOfCode, newCode } from './recovery.js';
import { askRegistrar } from '../members/registrar.js';

/** @typedef {import('./identity.js').Identity} Identity */

const page = /** @type {HTMLElement} */ (document.querySelector('[data-code]'));

/**
 * Registers a code and then shows it, so that nobody saves a code that does not work. The browser keeps the code until
 * it is confirmed, because a phone may close the page while its user pastes the code into another app.
 * @param {Identity} identity
 * @param {string} code
 */
async function showCode(identity, code) {
  showState(page, 'working');
  try {
    const key = /** @type {import('../../../../../clients/js/signing.js').Key} */ (await keyOfCode(code));
    await updateIdentity(identity.agent, { code });
    const member = { ...identity, type: page.dataset.type ?? '' };
    const proof = await registration(key, member, Number(page.dataset.weight));
    const { from } = await askRegistrar(identity, '/devices/code', { proof });
    fillIn(page, 'from', from ? dateAndTime(from) : '');
    showIf(page, 'waits', from);
  } catch (error) {
    // A code that was refused or revoked never works, so the next attempt makes another one.
    if (['request_refused', 'keys_max'].includes(/** @type {any} */ (error).code)) {
      await updateIdentity(identity.agent, { code: undefined });
    }
    showState(page, 'offer');
    throw error;
  }
  fillIn(page, 'address', location.origin + pageFor('/recover', identity.registrar));
  fillIn(page, 'code', code);
  showState(page, 'code');
}

async function enableCode() {
  const stored = await readerIdentity();
  if (!stored) {
    showState(page, 'no-key');
    return;
  }
  const identity = withRegistrar(stored, page.dataset.code);
  if (!identity) {
    return;
  }
  const sheet = /** @type {HTMLElement} */ (page.querySelector('[data-sheet]'));
  enableCopying(page, () => sheet.innerText);
  onClick(page, 'print', async () => print());
  onClick(page, 'make', async () => showCode(identity, (await readerIdentity())?.code ?? newCode()));
  onClick(page, 'confirm', async () => {
    await updateIdentity(identity.agent, { code: undefined });
    location.replace(location.hash === '#keys' ? '/keys' : '/');
  });
  showState(page, 'offer');
  await (identity.code && showCode(identity, identity.code));
}

enableCode().catch(showProblem);
