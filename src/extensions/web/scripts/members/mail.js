// Enters, confirms and deletes a member's mail address at the registrar.

import { fillIn, onClick, showIf, showProblem } from '../controls.js';
import { readerIdentity } from '../keys/identity.js';
import { showState } from '../reading.js';
import { askRegistrar, postToRegistrar } from './registrar.js';

/**
 * @typedef {import('../keys/identity.js').Identity} Identity
 * @typedef {{ enabled: boolean, address: string | null, pending: string | null, mail: string | null }} MailSettings
 */

const page = /** @type {HTMLElement} */ (document.querySelector('[data-mail]'));

/**
 * Reads the member and the address in the token of a mailed link. Only the registrar can check them.
 * @param {string} token
 */
function readMailToken(token) {
  const content = token.match(/^((?:[\w-]{4})*(?:[\w-]{2,3})?)\.[0-9a-f]{32}$/)?.[1] ?? '';
  const [member, address] = atob(content.replaceAll('-', '+').replaceAll('_', '/')).split(' ');
  return { member, address };
}

/**
 * @param {MailSettings} settings
 * @param {string} [state] a further state to show
 */
function showSettings({ enabled, address, pending, mail }, state = '') {
  fillIn(page, 'confirmed', address ?? '');
  fillIn(page, 'pending', pending ?? '');
  const waiting = pending && (mail === 'mailed_before' ? 'mailed-before' : 'pending');
  const states = enabled ? ['on', address && 'confirmed', waiting] : ['off'];
  showState(page, [...states, (address || pending) && 'has-address', state].join(' '));
}

/** Moves the focus to the message about what has just happened. */
const focusResult = () => /** @type {HTMLElement | undefined} */ ([...page.querySelectorAll('[role=status]:not([hidden])')].at(-1))?.focus();

/** @param {Identity} identity */
function enableForm(identity) {
  const form = /** @type {HTMLFormElement} */ (page.querySelector('form'));
  onClick(page, 'enter', async () => {
    showSettings(await askRegistrar(identity, '/mail', { command: { enter: new FormData(form).get('address') } }));
    form.reset();
    focusResult();
  });
  onClick(page, 'delete', async () => {
    showSettings(await askRegistrar(identity, '/mail', { command: 'remove' }), 'deleted');
    focusResult();
  });
}

/**
 * Asks before it confirms, since mail servers open links to scan them. Without a key, for example in the browser of a mail
 * program, a link confirms only an address that its member has entered.
 * @param {string} token
 * @param {Identity | undefined} identity
 */
function offerConfirming(token, identity) {
  const { member, address } = readMailToken(token);
  fillIn(page, 'linked', address ?? '');
  showIf(page, 'for-another', identity && identity.agent !== member);
  showState(page, address && (identity || page.dataset.mail) ? 'link' : 'damaged-link');
  onClick(page, 'confirm', async () => {
    if (identity) {
      showSettings(await askRegistrar(identity, '/mail', { command: { confirm: token } }));
    } else {
      const confirmed = await postToRegistrar(`${page.dataset.mail}/mail/confirm`, JSON.stringify({ token }));
      fillIn(page, 'confirmed', confirmed.address);
      showState(page, 'confirmed');
    }
    history.replaceState(null, '', location.pathname + location.search);
    focusResult();
  });
}

async function enableMail() {
  const reader = await readerIdentity();
  const identity = reader?.registrar ? reader : undefined;
  if (identity && new URL(identity.registrar).origin !== location.origin && identity.registrar !== page.dataset.mail) {
    // The policy of the page has to name the registrar.
    location.replace(`?${new URLSearchParams({ registrar: identity.registrar })}${location.hash}`);
    return;
  }
  if (identity) {
    enableForm(identity);
  }
  // The link "Skip to the content" also sets a fragment.
  const token = location.hash.replace(/^#(main$)?/, '');
  if (token) {
    offerConfirming(token, identity);
  } else if (identity) {
    showSettings(await askRegistrar(identity, '/mail', { command: 'show' }));
  } else {
    showState(page, reader ? 'no-registrar' : 'no-key');
  }
}

enableMail().catch(showProblem);
