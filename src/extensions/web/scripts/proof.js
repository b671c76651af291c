// Verifies the certificate of a decision in the browser.

import { BaseClient } from '../../../../clients/js/base.js';
import { Inconclusive, Invalid } from '../../../../clients/js/errors.js';
import { readIdentity } from './keys/identity.js';
import { fetchWithPass } from './keys/pass.js';
import { enhance } from './patching.js';
import { showState } from './reading.js';
import { askForGenesis } from './requests.js';
import { differences } from './shown.js';

/**
 * Returns whether the page has the seats, the winners and the tie of a certified result.
 * @param {DOMStringMap} shown
 * @param {Record<string, any>} result
 */
function showsWinners(shown, { rules = {}, winner = '', elected = [winner], tied = [] }) {
  // The result of a cancelled vote names those who were leading.
  if (shown.outcome !== 'approved' && shown.outcome !== 'no_consensus') {
    return !(shown.winner || shown.elected || shown.tied);
  }
  // The safeguards add 100 or 200 to a version.
  const version = Number(rules.tally_version) % 100;
  // Results name the winner from the second tally version on, and ties from the fourth. The sixth is like the second.
  const hasSeats = shown.seats === (rules.seats ?? '1') || !(shown.elected || shown.tied);
  const hasTie = shown.tied === tied.join(' ') || ((version < 4 || version === 6) && winner !== '');
  return version === 1 || (shown.winner === winner && shown.elected === elected.join(' ') && hasSeats && hasTie);
}

/** @param {HTMLElement} proof */
async function verifyShown(proof) {
  const identity = await readIdentity();
  const genesis = identity?.genesis ?? await (await askForGenesis()).text();
  const client = new BaseClient(location.origin, identity?.agent, undefined, { genesis, timeoutS: 10, fetch: fetchWithPass });
  const decision = await client.wait(proof.dataset.proof ?? '', 20);
  const { statement, document: text } = decision;
  const { title = '', description = '' } = text ?? {};
  const different = differences(document, /** @type {any} */ ({ document: { title, description }, terms: {} }));
  if (statement.outcome !== proof.dataset.outcome || !showsWinners(proof.dataset, decision.result ?? {}) || different.length) {
    return 'wrong';
  }
  const vote = proof.dataset.vote;
  if (vote && !await client.isCounted(vote, decision)) {
    return 'wrong';
  }
  const known = identity ? 'proven-by-own-genesis' : 'proven-by-node-genesis';
  return `proven ${known}${vote ? ' counted' : ''}`;
}

/** @param {HTMLElement} proof */
async function prove(proof) {
  /** @param {string} states */
  const show = (states) => [proof, ...document.querySelectorAll('[data-checked]')].forEach((part) => showState(part, states));
  try {
    show(await verifyShown(proof));
  } catch (error) {
    console.error(error);
    const state = (error instanceof Inconclusive && 'unknown-signers') || (error instanceof Invalid && 'wrong');
    show(state || 'unverified');
    if (!state) {
      document.addEventListener('refreshed', () => proof.isConnected && prove(proof), { once: true });
    }
  }
}

enhance('[data-proof][data-certified]', prove);
