// The read pass: a signed statement with which pages show what this browser's agent may read, for one day.

import { Key } from '../../../../../clients/js/signing.js';
import { JOINING, OTHER_PERSON, readerIdentity, readIdentities, readIdentity } from './identity.js';
import { askNode, clockDifference } from '../requests.js';

/** @typedef {import('./identity.js').Identity} Identity */

const PASS_S = 86_400;
const SIGN_IN_AGAIN_MS = 60_000;
// Nodes refuse the pass of a device whose clock is five minutes ahead.
const CLOCK_ERROR_MS_MAX = 240_000;
// The time of the last sign-in that a reload has followed. It prevents a page that reloads for ever if the browser
// refuses the cookie.
const SIGNED_IN_AT = 'aegis-signed-in-at';

// A node refuses a read with one of these statuses if the pass has expired.
const DENIED = [401, 403, 404];

let passRenewedAt = 0;
/** @type {Promise<boolean> | undefined} */
let renewal;

/** @param {Response} answer */
export const isClockWrong = (answer) => Math.abs(clockDifference(answer)) > CLOCK_ERROR_MS_MAX;

/**
 * Exchanges a new read pass for a cookie that no script can read. Returns why the node has refused it, or `undefined`.
 * Fails if no node can tell.
 * @param {Identity} identity
 */
export async function signIn({ agent, cluster, pair, since }) {
  const key = await Key.fromPair(pair);
  const iat = Math.floor(Date.now() / 1000);
  const pass = await key.sign('aegis-read+jws', {
    aud: cluster, sub: agent, iat, exp: iat + PASS_S, origin: location.origin,
  });
  const answer = await postJson('/sign-in', { pass });
  if (answer.status === 401) {
    // A proxy's refusal may be no JSON.
    const { reason, arguments: restore } = await answer.json().catch(() => ({}));
    if (reason === 'member_removed') {
      return 'removed';
    }
    if (reason === 'key_unknown_after_restore' && Date.parse(restore.returned_to) < since && since < Date.parse(restore.at)) {
      return 'restored';
    }
    return isClockWrong(answer) ? 'clock' : 'unknown-key';
  }
  if (!answer.ok) {
    throw new TypeError(`signing in failed with the status ${answer.status}`);
  }
  return undefined;
}

export function signOut() {
  sessionStorage.clear();
  return postJson('/sign-out', {});
}

/**
 * @param {string} path
 * @param {Record<string, any>} body
 */
const postJson = (path, body) => (
  askNode(path, { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) })
);

/** @param {string | undefined} name */
export const showNotice = (name) => document.querySelector(`[data-notice="${name}"]`)?.removeAttribute('hidden');

async function signInAgain() {
  const identity = globalThis.isSecureContext && Date.now() - passRenewedAt > SIGN_IN_AGAIN_MS && await readerIdentity();
  if (!identity) {
    return false;
  }
  const refusal = await signIn(identity);
  showNotice(refusal);
  document.querySelector(`[data-notice="${refusal}"]`)?.scrollIntoView();
  passRenewedAt = refusal ? 0 : Date.now();
  return !refusal;
}

/**
 * Renews the pass of the page's reader, since a page can stay open for longer than a pass is valid. Returns whether there
 * is a new pass.
 */
export function renewPass() {
  renewal ??= signInAgain().finally(() => { renewal = undefined; });
  return renewal;
}

/**
 * Sends a request of a client. It reads with the read pass, which the API itself does not accept. It waits for a new pass
 * only if the present one does not work.
 * @param {string} url
 * @param {RequestInit} request
 */
export async function fetchWithPass(url, request) {
  if (request.method !== 'GET') {
    return askNode(url, request);
  }
  const renewed = renewPass();
  renewed.catch(console.error);
  const read = () => askNode(url.replace('/api/v1/consensus/', '/read/'), request);
  const answer = await read();
  return DENIED.includes(answer.status) && await renewed ? read() : answer;
}

/**
 * Goes on with joining if the key works by now.
 * @param {Identity} joining
 */
async function finishJoining(joining) {
  const address = `/join?${new URLSearchParams({ registrar: joining.registrar, agent: joining.agent })}`;
  if (!await signIn(joining)) {
    location.replace(address);
  } else if (joining.isWaiting) {
    document.querySelector('[data-notice=waiting] a')?.setAttribute('href', address);
    showNotice('waiting');
  }
}

/** Signs in if this browser has a key, and the page does not know its owner yet. Shows why that is not possible. */
export async function recogniseReader() {
  const identity = await readIdentity();
  const root = document.documentElement;
  root.toggleAttribute('data-shared', (await readIdentities(OTHER_PERSON)).length > 0);
  if (identity && (identity.isSignedOut || root.dataset.reader === identity.agent)) {
    sessionStorage.removeItem(SIGNED_IN_AT);
    showNotice(identity.isSignedOut ? 'signed-out' : undefined);
    if (document.querySelector('[data-notice=replaced]')?.getAttribute('data-time') !== identity.checkedReplacement) {
      showNotice('replaced');
    }
    return;
  }
  const refusal = identity ? await signIn(identity).catch((error) => {
    console.error(error);
    return 'no-answer';
  }) : 'no-key';
  if (refusal) {
    showNotice(refusal);
    for (const joining of await readIdentities(JOINING)) {
      await finishJoining(joining);
    }
  } else if (Date.now() - Number(sessionStorage.getItem(SIGNED_IN_AT)) > SIGN_IN_AGAIN_MS) {
    sessionStorage.setItem(SIGNED_IN_AT, String(Date.now()));
    location.reload();
  }
}
