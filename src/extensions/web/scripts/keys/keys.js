// The keys of a member: lists, names and adds devices, and switches between the people who use this browser.

import { Key } from '../../../../../clients/js/signing.js';
import { deviceName, persistKeys } from '../browser.js';
import { enableCopying, fillIn, onClick, showIf, showProblem } from '../controls.js';
import { deviceStatement, pageFor, tellRegistrar, withRegistrar } from './devices.js';
import { JOINING, OTHER_PERSON, readIdentities, readIdentity } from './identity.js';
import { dateAndTime } from '../locale.js';
import { say } from '../messages.js';
import { replaceKeyIfCode } from './ownkey.js';
import { signIn, signOut } from './pass.js';
import { forgetPerson, rememberName, switchTo, updateIdentity } from '../members/people.js';
import { showState } from '../reading.js';
import { askRegistrar } from '../members/registrar.js';
import { forgetTyped } from '../typed.js';

/** @typedef {import('./identity.js').Identity} Identity */
/** @typedef {import('./devices.js').Device} Device */

const page = /** @type {HTMLElement} */ (document.querySelector('[data-keys]'));
const keyRows = () => /** @type {NodeListOf<HTMLElement>} */ (page.querySelectorAll('[data-kid]'));

/**
 * Fills a list with copies of the template that it begins with.
 * @template T
 * @param {string} name
 * @param {T[]} items
 * @param {(row: DocumentFragment, item: T) => void} describe
 */
function showList(name, items, describe) {
  const template = /** @type {HTMLTemplateElement} */ (page.querySelector(`[data-list="${name}"] template`));
  template.parentElement?.replaceChildren(template, ...items.map((item) => {
    const row = document.importNode(template.content, true);
    describe(row, item);
    return row;
  }));
  showIf(page, name, items.length);
}

/**
 * @param {ParentNode} row
 * @param {Device} device
 */
function describeDevice(row, { name, is_code: isCode, is_replacement: isReplacement, since }) {
  const codeTitle = name ? say('script-used-code', { name }) : say('join-recovery-code');
  fillIn(row, 'device', isCode ? codeTitle : name ?? say('script-unnamed-device'));
  fillIn(row, 'since', since ? dateAndTime(since) : '');
  showIf(row, 'since', since);
  showIf(row, 'replacement', isReplacement);
  row.querySelector('input')?.setAttribute('value', name ?? '');
  showIf(row, 'renames', !isCode);
}

/**
 * Shows the names of the member's keys, and the keys that wait.
 * @param {Identity} identity
 * @param {{ devices: Device[] }} listed
 */
function showDevices(identity, { devices }) {
  for (const row of keyRows()) {
    const device = devices.find(({ kid }) => kid === row.dataset.kid);
    if (device) {
      describeDevice(row, device);
    }
    onClick(row, 'rename', async ({ form }) => {
      const name = new FormData(form ?? undefined).get('name');
      showDevices(identity, await askRegistrar(identity, '/devices/name', { kid: row.dataset.kid, name }));
      forgetTyped(form ?? undefined);
      form?.closest('details')?.removeAttribute('open');
    });
  }
  showList('waiting', devices.filter(({ from }) => from), (row, device) => {
    describeDevice(row, device);
    fillIn(row, 'from', dateAndTime(device.from ?? 0));
    onClick(row, 'refuse', async () => {
      await tellRegistrar(identity, '/devices', { statement: await deviceStatement(identity, { refuse: device.kid }) });
      showDevices(identity, await askRegistrar(identity, '/devices/list'));
    });
  });
  const hasCode = devices.some((device) => device.is_code);
  showIf(page, 'has-code', hasCode && !identity.code);
  showIf(page, 'no-code', !hasCode && !identity.code);
}

/**
 * Shows a link that adds another device, and its QR code.
 * @param {Identity} identity
 */
async function showLink(identity) {
  const { name = '', type = '', weight = '1' } = page.dataset;
  const statement = await deviceStatement({ ...identity, type }, 'add');
  const facts = new URLSearchParams({ name: [...name].slice(0, 40).join(''), weight });
  const link = `${location.origin}${pageFor('/join', identity.registrar)}#${statement}&${facts}`;
  const { width, path } = await askRegistrar(identity, '/devices/qr', { link });
  page.querySelector('.qr')?.setAttribute('viewBox', `0 0 ${width} ${width}`);
  page.querySelector('.qr path')?.setAttribute('d', path);
  /** @type {HTMLInputElement} */ (page.querySelector('[name=link]')).value = link;
  enableCopying(page, () => link);
  showIf(page, 'copied', false);
  showIf(page, 'link', true);
}

/**
 * Enables everything that needs the registrar.
 * @param {Identity} identity
 * @param {string} ownKid
 */
async function enableDevices(identity, ownKid) {
  onClick(page, 'add', () => showLink(identity));
  page.querySelector('[data-code-link]')?.setAttribute('href', `${pageFor('/keys/code', identity.registrar)}#keys`);
  showIf(page, 'unsaved-code', identity.code);
  let listed = await askRegistrar(identity, '/devices/list');
  await updateIdentity(identity.agent, { registrar: identity.registrar });
  if (await replaceKeyIfCode(identity, listed.devices)) {
    location.reload();
    return;
  }
  if (listed.devices.some((/** @type {Device} */ { kid, name }) => kid === ownKid && !name)) {
    listed = await askRegistrar(identity, '/devices/name', { kid: ownKid, name: deviceName() });
  }
  showDevices(identity, listed);
  showState(page, 'has-key has-registrar');
}

/** @param {Identity} identity */
async function continueAs(identity) {
  await switchTo(identity);
  // If the key does not work any more, the next page must not be read with the pass of the person before.
  await (await signIn(identity) && signOut());
  location.assign('/');
}

/** Lists the other people who have a key in this browser, or who wait for one. */
async function showPeople() {
  showList('people', await readIdentities(OTHER_PERSON), (row, person) => {
    fillIn(row, 'person', person.name ?? person.agent);
    onClick(row, 'switch', () => continueAs(person));
  });
  const joining = await readIdentities(JOINING);
  showList('joining', joining.filter(({ isWaiting }) => isWaiting), (row, { agent, name, registrar }) => {
    fillIn(row, 'person', name ?? agent);
    row.querySelector('a')?.setAttribute('href', `/join?${new URLSearchParams({ registrar, agent })}`);
  });
}

async function enableKeys(isFirstTime = true) {
  await rememberName(page);
  await showPeople();
  const identity = await readIdentity();
  if (!identity) {
    showState(page, 'no-key');
    return;
  }
  onClick(page, 'sign-in', () => continueAs(identity));
  onClick(page, 'sign-out', async () => {
    await updateIdentity(identity.agent, { isSignedOut: true });
    await signOut();
    location.reload();
  });
  onClick(page, 'forget', async () => {
    await forgetPerson(identity.agent);
    await signOut();
    location.reload();
  });
  if (identity.agent !== document.documentElement.dataset.reader) {
    showState(page, identity.isSignedOut ? 'signed-out' : 'not-known');
    return;
  }
  persistKeys();
  onClick(page, 'checked', async (button) => {
    const notice = /** @type {HTMLElement} */ (button.closest('[data-time]'));
    await updateIdentity(identity.agent, { checkedReplacement: notice.dataset.time });
    notice.hidden = true;
  });
  const { kid } = await Key.fromPair(identity.pair);
  for (const row of keyRows()) {
    showIf(row, 'own', row.dataset.kid === kid);
    showIf(row, 'revokes', row.dataset.kid !== kid);
  }
  const member = withRegistrar(identity, page.dataset.keys);
  if (member) {
    if (isFirstTime) showState(page, 'has-key');
    await enableDevices(member, kid).catch((error) => {
      showState(page, identity.registrar ? 'has-key' : 'has-key no-registrar');
      // Where the usual address was only a guess, the form for the right one says enough.
      if (identity.registrar || page.dataset.keys) {
        throw error;
      }
    });
  }
}

enableKeys().catch(showProblem);
document.addEventListener('refreshed', () => enableKeys(false).catch(console.error));
