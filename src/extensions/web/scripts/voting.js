// Reads a ballot from the page, signs it, and sends it.

import { Mismatch } from '../../../../clients/js/errors.js';
import { Challenge } from './keys/challenge.js';
import { figure } from './locale.js';
import { say } from './messages.js';
import { enhance } from './patching.js';
import { enableRanking, rankingOf } from './ranking.js';
import { showState } from './reading.js';
import { rememberBallot } from './restored.js';
import { sendSigned, signingClient } from './sending.js';
import { differences } from './shown.js';
import { forgetTyped, keepValue, keptValue } from './typed.js';

/** @typedef {import('../../../../clients/js/base.js').Answer} Answer */
/** @typedef {import('../../../../clients/js/base.js').BaseClient} BaseClient */

/**
 * Returns the answer that the voter has entered, or `undefined` if there is none.
 * @param {HTMLFormElement} form
 * @returns {Answer | undefined}
 */
function answerOf(form) {
  if ('abstains' in form.dataset) {
    return 'abstain';
  }
  const data = new FormData(form);
  switch (form.dataset.ballot) {
    case 'several': {
      const chosen = data.getAll('answer').map(String);
      return chosen.length ? chosen : undefined;
    }
    case 'ranking': {
      const ranking = rankingOf(form);
      return ranking.length ? ranking : undefined;
    }
    case 'credits': {
      const spent = credits(form).filter(([, count]) => count > 0);
      return spent.length ? Object.fromEntries(spent) : undefined;
    }
    default:
      return data.get('answer')?.toString();
  }
}

/** @param {HTMLFormElement} form */
const chosenCount = (form) => form.querySelectorAll('[name=answer]:checked').length;

/** @param {HTMLFormElement} form */
const isOverLimit = (form) => chosenCount(form) > Number(form.dataset.limit ?? Infinity);

/**
 * Returns the credits that the voter spends on each option.
 * @param {HTMLFormElement} form
 * @returns {[string, number][]}
 */
const credits = (form) => (
  [.../** @type {NodeListOf<HTMLInputElement>} */ (form.querySelectorAll('[data-credits]'))]
    .map((input) => [input.dataset.credits ?? '', Number(input.value) || 0])
);

/**
 * Shows what the voter is about to sign, and sums.
 * @param {HTMLFormElement} form
 */
function summarise(form, chosen = answerOf(form)) {
  const label = (/** @type {string} */ id) => (
    form.querySelector(`[data-signed="${CSS.escape(`option.${id}`)}"], [data-side="${CSS.escape(id)}"]`)?.textContent ?? id
  );
  const comma = say('language-comma');
  const list = (/** @type {string[]} */ parts) => parts.join(parts.some((part) => part.includes(comma.trim())) ? '; ' : comma);
  /** @param {Answer | undefined} answer */
  const written = (answer) => {
    if (answer === undefined) {
      return '–';
    }
    if (typeof answer === 'string') {
      return label(answer);
    }
    if (!Array.isArray(answer)) {
      return list(Object.entries(answer).map(([id, count]) => say('language-labelled', { label: label(id), value: count })));
    }
    const isRanking = form.dataset.ballot === 'ranking';
    return list(answer.map((rank, place) => (
      `${isRanking ? `${place + 1} ` : ''}${[rank].flat().map(label).join(' = ')}`
    )));
  };
  /** @param {string} name @param {string | number} value */
  const fill = (name, value) => {
    for (const output of form.querySelectorAll(`[data-fill="${name}"]`)) {
      output.textContent = typeof value === 'number' ? figure(value) : value;
    }
  };
  fill('answer', written(chosen));
  fill('chosen', chosenCount(form));
  const spent = credits(form).reduce((sum, [, count]) => sum + count, 0);
  fill('credits-left', Number(form.dataset.credits) - spent);
  const boxes = /** @type {NodeListOf<HTMLInputElement>} */ (form.querySelectorAll('[data-cost]:checked'));
  fill('cost', [...boxes].reduce((sum, box) => sum + Number(box.dataset.cost), 0));
  const confidence = /** @type {HTMLInputElement | null} */ (form.elements.namedItem('confidence'));
  fill('confidence', confidence?.value ?? '');
}

/**
 * Reads the proposal, and checks that the page shows it.
 * @param {HTMLFormElement} form
 * @param {BaseClient} client
 */
async function readShown(form, client) {
  const proposal = await client.read(form.dataset.proposal ?? '');
  const different = differences(document, proposal);
  if (different.length) {
    throw new Mismatch(`the page does not show what would be signed: ${different.join(', ')}`);
  }
  return proposal;
}

/** @param {HTMLFormElement} form */
const challengeFor = (form) => new Challenge(form, async () => {
  const client = await signingClient();
  if (!client) {
    throw new Error('this browser has no key');
  }
  return { proposal: await readShown(form, client), voter: client.agent };
});

/**
 * Signs the answer and sends it. Returns whether the vote is recorded.
 * @param {HTMLFormElement} form
 * @param {Answer} answer
 * @param {Challenge} [challenge] holds the encrypted answer in a secret vote
 */
async function cast(form, answer, challenge) {
  const data = new FormData(form);
  const reason = data.get('reason')?.toString().trim() || undefined;
  const confidence = data.has('confidence') ? Number(data.get('confidence')) / 100 : undefined;
  /** @type {import('./keys/challenge.js').Prepared | undefined} */
  let ballot;
  const vote = await sendSigned(form, async (client) => {
    if (!challenge) {
      return client.vote(await readShown(form, client), answer, { reason, confidence });
    }
    // Every attempt sends the same ballot.
    ballot ??= await challenge.take(answer);
    return client.voteEncrypted(ballot.proposal, ballot.encrypted);
  });
  if (vote === undefined) {
    return false;
  }
  const { proposal = '', meeting, arrives } = form.dataset;
  const title = document.querySelector('[data-signed="document.title"]')?.textContent ?? proposal;
  await rememberBallot(proposal, title, vote.vote_id ?? vote).catch(console.error);
  if (arrives) {
    // The ballot counts without this. If it fails, the meeting's page asks the voter to sign in.
    const client = await signingClient();
    await client?.act('attend', `/meetings/${meeting}/attendance`, { leave: false }, { meeting }).catch(console.error);
  }
  return true;
}

/**
 * Says so if the voter has loaded the page again before the vote arrived.
 * @param {HTMLFormElement} form
 */
function showIfUnsent(form) {
  const [replaces, warning] = [keptValue('replaces'), /** @type {HTMLElement} */ (form.querySelector('[data-unsent]'))];
  if (replaces === form.dataset.vote) {
    warning.hidden = false;
    form.closest('details')?.setAttribute('open', '');
    warning.focus();
  } else if (typeof replaces === 'string') {
    forgetTyped(form);
  }
}

/** @param {HTMLFormElement} form */
function enableVoting(form) {
  const challenge = form.querySelector('[data-challenge]') ? challengeFor(form) : undefined;
  const changed = () => {
    summarise(form);
    challenge?.prepare(isOverLimit(form) ? undefined : answerOf(form));
  };
  enableRanking(form, keptValue('ranking') ?? JSON.parse(form.dataset.ranking ?? '[]'), () => {
    keepValue(form, 'ranking', challenge ? undefined : rankingOf(form));
    changed();
  });
  form.addEventListener('input', () => {
    if ('abstains' in form.dataset) {
      delete form.dataset.abstains;
      showState(form, '');
    }
    if (form.dataset.limit) {
      showState(form, isOverLimit(form) ? 'too-many' : '');
    }
    changed();
  });
  // Asks before the voter leaves a ballot that is not sent.
  addEventListener('beforeunload', (event) => { if (form.isConnected && 'typed' in form.dataset && answerOf(form)) event.preventDefault(); });
  form.addEventListener('submit', async (event) => {
    event.preventDefault();
    const pressed = /** @type {HTMLButtonElement | null} */ (event.submitter);
    const answer = pressed?.value || answerOf(form);
    if (answer === undefined) {
      showState(form, 'empty');
      return;
    }
    // A secret abstention takes two steps, so that the voter can check it like any other answer.
    if (challenge && pressed?.value && answerOf(form) !== answer) {
      form.reset();
      form.dataset.abstains = '';
      changed();
      showState(form, 'abstains');
      return;
    }
    if (isOverLimit(form) && !pressed?.value) {
      showState(form, 'too-many');
      return;
    }
    if (form.dataset.ballot === 'credits' && !pressed?.value
        && credits(form).reduce((sum, [, count]) => sum + count, 0) > Number(form.dataset.credits)) {
      showState(form, 'too-many-credits');
      return;
    }
    summarise(form, answer);
    form.querySelector('[data-unsent]')?.setAttribute('hidden', '');
    keepValue(form, 'replaces', form.dataset.vote);
    if (!await cast(form, answer, challenge)) {
      keepValue(form, 'replaces', undefined);
      changed();
    } else if (form.dataset.meeting) {
      location.replace(`/meetings/${form.dataset.meeting}`);
    } else {
      // The node shows the recorded vote.
      history.replaceState(null, '', '#recorded');
      location.reload();
    }
  });
  changed();
  showIfUnsent(form);
}

enhance('form[data-ballot]', enableVoting);
