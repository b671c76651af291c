// The script of every page: it shows times in the reader's time zone, refreshes the parts that change, and signs in.

import { readIdentity } from './identity.js';
import { signIn } from './pass.js';

// While a node does not answer, the page asks again after this time.
const RETRY_MS = 5_000;
// The time of the last attempt to sign in. It prevents a page that reloads for ever if the browser refuses the cookie.
const TRIED = 'aegis-signed-in-at';
const SIGN_IN_AGAIN_MS = 60_000;

/** @param {number} ms */
export const pause = (ms) => new Promise((resolve) => { setTimeout(resolve, ms); });

/**
 * Shows the elements for these states, and hides those for other states.
 * @param {Element} within
 * @param {string} states separated by spaces
 */
export function showState(within, states) {
  const shown = states.split(' ');
  for (const element of /** @type {NodeListOf<HTMLElement>} */ (within.querySelectorAll('[data-state]'))) {
    element.hidden = !element.dataset.state?.split(' ').some((state) => shown.includes(state));
  }
}

/** @param {ParentNode} within */
export function showLocalTimes(within) {
  for (const time of within.querySelectorAll('time')) {
    const moment = new Date(time.dateTime);
    const isOfThisYear = moment.getFullYear() === new Date().getFullYear();
    time.textContent = moment.toLocaleString('en-GB', {
      weekday: 'long', day: 'numeric', month: 'long', hour: '2-digit', minute: '2-digit',
      ...(isOfThisYear ? {} : { year: 'numeric' }),
    }).replace(', ', ' ').replace(' at ', ', ');
  }
}

/**
 * Asks for a page. The browser itself parses the answer, so that no script has to write HTML.
 * @param {string} address
 * @returns {Promise<Document | null>}
 */
export const fetchDocument = (address) => new Promise((resolve) => {
  const request = new XMLHttpRequest();
  request.responseType = 'document';
  request.onload = () => resolve(request.status === 200 ? request.response : null);
  request.onerror = () => resolve(null);
  request.open('GET', address);
  request.send();
});

/**
 * Replaces a part of the page whenever it changes. The node answers as soon as there is news.
 * @param {HTMLElement} part
 */
async function follow(part) {
  let shown = part;
  while (shown.dataset.live) {
    if (document.hidden) {
      await new Promise((resolve) => { document.addEventListener('visibilitychange', resolve, { once: true }); });
    }
    const answer = await fetchDocument(`${shown.dataset.live}?seen=${shown.dataset.version}`);
    document.querySelector('[data-offline]')?.toggleAttribute('hidden', answer !== null);
    const next = answer?.querySelector('[data-live], [data-ended]');
    if (!next) {
      await pause(RETRY_MS);
    } else if (/** @type {HTMLElement} */ (next).dataset.version !== shown.dataset.version) {
      const fresh = document.importNode(/** @type {HTMLElement} */ (next), true);
      const open = [...shown.querySelectorAll('details')].map((details) => details.open);
      fresh.querySelectorAll('details').forEach((details, index) => { details.open = open[index] ?? false; });
      showLocalTimes(fresh);
      shown.replaceWith(fresh);
      shown = fresh;
    }
  }
}

/** Signs in if this browser has a key, and the page does not know its owner yet. */
async function recogniseReader() {
  const identity = await readIdentity();
  const root = document.documentElement;
  if (!identity || identity.isSignedOut || root.dataset.reader === identity.agent) {
    return;
  }
  const tried = Number(sessionStorage.getItem(TRIED));
  if (Date.now() - tried > SIGN_IN_AGAIN_MS) {
    sessionStorage.setItem(TRIED, String(Date.now()));
    if (await signIn(identity)) {
      location.reload();
    }
  }
}

showLocalTimes(document);
showState(document.querySelector('footer') ?? document.body, 'local-time');
document.querySelectorAll('[data-live]').forEach((part) => follow(/** @type {HTMLElement} */ (part)));
// Browsers only have keys on pages that were not changed on the way (HTTPS, or this machine).
if (globalThis.isSecureContext && !('joining' in document.documentElement.dataset)) {
  recogniseReader();
}
