// Members keep their keys: they join in spite of faults, save and use a recovery code, add and revoke devices, and share
// a browser. An operator approves keys that wait, so that the test need not wait for a day.

import assert from 'node:assert';
import { examine, finish, join, openWindow } from './browser.mjs';
import { addMember, aegis, createSpace, invite, site } from './site.mjs';

const INSTAGRAM = 'Mozilla/5.0 (iPhone; CPU iPhone OS 18_1 like Mac OS X) AppleWebKit/605.1.15 Mobile/15E148 Instagram 360.0';
const ANDROID = 'Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 Chrome/140.0.0.0 Mobile Safari/537.36';

const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
const sees = (page, text) => page.getByText(text).filter({ visible: true }).first().waitFor();
const isHomeOf = (page, { id }) => page.locator(`html[data-reader="${id}"] #home`).waitFor();

/** Pages read some things without asking the leader, so a node can still show the state of a moment ago. */
async function seesAfterReload(page, text) {
  for (let attempt = 0; attempt < 5; attempt += 1) {
    await page.reload();
    const shown = page.getByText(text).filter({ visible: true }).first();
    if (await shown.waitFor({ timeout: 4_000 }).then(() => true, () => false)) return;
  }
  await sees(page, text);
}
const keyRow = (page, text) => page.locator('[data-kid]', { hasText: text });
/** The operator approves a member's waiting key. The registrar adds it when it is asked about it. */
async function approve(page, { id }) {
  const { kid } = JSON.parse(await aegis('registrar', 'pending', '-o', 'json')).find((asked) => asked.adds_key_to === id);
  await aegis('registrar', 'approve', '--', kid);
  assert((await page.request.get(`${site}/registrar/requests/${kid}`)).ok());
}

const space = await createSpace();
const [ann, ben] = await Promise.all([invite(space, 'Ánn <b>Müller'), invite(space, 'بن علي')]);

// A browser that would lose the key says so before the invitation is used, and keeps the link for another browser.
const inApp = await openWindow({ userAgent: INSTAGRAM });
await inApp.goto(ann.link);
await sees(inApp, 'This page is open inside Instagram');
assert(inApp.url().includes('#'));
await examine(inApp, 'join-in-app');
for (const [message, fault] of [
  ['too old to create a key', () => { crypto.subtle.generateKey = () => Promise.reject(new DOMException('', 'NotSupportedError')); }],
  ['cannot keep a key', () => { IDBObjectStore.prototype.put = () => { throw new DOMException('', 'DataCloneError'); }; }],
  ['The clock of this device is wrong', () => { const { now } = Date; Date.now = () => now() + 360_000; }],
]) {
  const page = await inApp.context().newPage();
  await page.addInitScript(fault);
  await page.goto(ann.link);
  await sees(page, message);
  assert.equal(await page.getByRole('button', { name: 'Join' }).count(), 0, message);
}
await inApp.context().close();

// The registrar registers the key, but its answer is a 502.
const laptop = await openWindow({ permissions: ['clipboard-read', 'clipboard-write'] });
await laptop.goto(ann.link);
await laptop.route(`${site}/registrar/join`, async (route) => {
  assert((await route.fetch()).ok());
  await route.fulfill({ status: 502, json: { code: 'cluster', detail: 'no leader' } });
}, { times: 1 });
await press(laptop, 'Join');
await sees(laptop, 'Nothing is lost');
assert(!laptop.url().includes('#'));
await press(laptop, 'Try again');

// The code stays until it is confirmed, and its copy says how to use it.
const shownCode = laptop.locator('[data-fill=code]').filter({ hasText: /\w{4} \w{4}/ });
const code = await shownCode.innerText();
await laptop.reload();
assert.equal(await shownCode.innerText(), code);
await press(laptop, 'Copy');
await sees(laptop, 'Copied.');
const copied = await laptop.evaluate(() => navigator.clipboard.readText());
for (const part of [code, `${site}/recover\n`, 'Ánn <b>Müller', ann.id]) assert(copied.includes(part), copied);
await examine(laptop, 'recovery-code');
await press(laptop, 'I have saved the code');
await isHomeOf(laptop, ann);
await laptop.goto(ann.link);
await isHomeOf(laptop, ann);
await laptop.goto(`${site}/recover`);
await laptop.getByLabel('Recovery code').fill(copied.replaceAll('\n', ' '));
await press(laptop, 'Use this code');
await sees(laptop, 'This code is right');

// The code works at once, without an id.
const tablet = await openWindow();
await tablet.goto(ann.link);
// The page keeps its layout, so that a second tap hits nothing else.
await sees(tablet, 'You join as');
const footer = await tablet.locator('footer').boundingBox();
await tablet.locator('[data-do=join]').dblclick();
await sees(tablet, 'This invitation was used already');
assert(Math.abs((await tablet.locator('footer').boundingBox()).y - footer.y) < 1);
await tablet.goto(`${site}/recover`);
for (const [typed, message] of [[code.slice(5), 'has 26 letters'], ['A'.repeat(26), 'This code does not work']]) {
  await tablet.getByLabel('Recovery code').fill(typed);
  await press(tablet, 'Use this code');
  await sees(tablet, message);
}
await examine(tablet, 'recover');
await tablet.getByLabel('Recovery code').fill(code.toLowerCase().replaceAll(' ', '-'));
await press(tablet, 'Use this code');
await isHomeOf(tablet, ann);

// Each browser that uses the code has a key of its own, and is revoked alone.
const lostPhone = await openWindow();
await lostPhone.goto(`${site}/recover`);
await lostPhone.getByLabel('Recovery code').fill(code);
await press(lostPhone, 'Use this code');
await isHomeOf(lostPhone, ann);
await tablet.goto(`${site}/keys`);
assert.equal(await tablet.locator('[data-kid]').count(), 4);
await tablet.locator('[data-kid]').last().getByText('Revoke', { exact: true }).click();
await press(tablet, 'Yes, revoke it');
await sees(lostPhone, 'The key in this browser does not work any more');
await lostPhone.context().close();

// Another device waits. The member is told, and can refuse it.
async function linkForDevice(page) {
  await page.goto(`${site}/keys`);
  await press(page, 'Add a device');
  await page.getByRole('img', { name: 'QR code' }).waitFor();
  return page.getByLabel('The link for the other device').inputValue();
}
const deviceLink = await linkForDevice(laptop);
await examine(laptop, 'keys-qr');
const phone = await openWindow({ userAgent: ANDROID });
async function addDevice(page, link) {
  await page.goto(link);
  await sees(page, 'You add this device for Ánn <b>Müller');
  await press(page, 'Join');
  await sees(page, 'It works from');
}
await addDevice(phone, deviceLink);
await examine(phone, 'key-waits');
await laptop.goto(site);
await laptop.getByRole('link', { name: 'refuse it' }).click();
await laptop.locator('li', { hasText: 'Chrome on Android' }).getByRole('button', { name: 'Refuse' }).click();
await laptop.getByRole('heading', { name: 'Keys that wait' }).waitFor({ state: 'hidden' });
await phone.reload();
await sees(phone, 'this key was refused');

// After its time, any page lets it in.
await addDevice(phone, deviceLink);
await phone.goto(site);
await sees(phone, 'Your key does not work yet');
await approve(phone, ann);
await phone.reload();
await isHomeOf(phone, ann);

// The phone gets a name, and is stolen. The key that the thief has added ends when the phone is revoked.
const thief = await openWindow();
await addDevice(thief, await linkForDevice(phone));
await laptop.reload();
await sees(laptop, 'Keys that wait');
await keyRow(laptop, 'Chrome on Android').waitFor();
const row = laptop.locator('[data-kid]').last();
await row.getByText('Rename').click();
await row.getByLabel('Name of this device').fill('私の<i>電話');
await row.getByRole('button', { name: 'Save' }).click();
await row.getByText('Revoke', { exact: true }).click();
await sees(laptop, 'Revoke 私の<i>電話?');
await examine(laptop, 'keys-revoke');
await press(laptop, 'Yes, revoke it');
await laptop.locator('[data-kid]').nth(3).waitFor({ state: 'detached' });
await seesAfterReload(phone, 'The key in this browser does not work any more');
await thief.reload();
await sees(thief, 'this key was refused');

// Ben joins in the same browser, where the key is stored as released versions stored it.
await tablet.evaluate(() => new Promise((resolve) => {
  indexedDB.open('aegis', 1).onsuccess = ({ target }) => {
    const keys = target.result.transaction('keys', 'readwrite').objectStore('keys');
    keys.get('own').onsuccess = ({ target: { result: { agent, cluster, genesis, pair, since, registrar, type } } }) => {
      keys.put({ agent, cluster, genesis, pair, since, registrar, type }, 'own').onsuccess = resolve;
    };
  };
}));
await join(tablet, ben.link);
const proposal = await aegis('propose', '--space', space, '--quiet', '--open', '--title', 'A new roof');
await tablet.goto(`${site}/${proposal}`);
await sees(tablet, 'You sign as بن علي');
await tablet.getByLabel('For', { exact: true }).check();
await examine(tablet, 'shared-ballot');

// Ann takes over in another tab. Ben's ballot is not signed with her key.
const tab = await tablet.context().newPage();
await tab.goto(`${site}/keys`);
await press(tab, 'Switch to Ánn <b>Müller');
await isHomeOf(tab, ann);
await press(tablet, 'Vote');
await sees(tablet, 'somebody else uses it now');

// Her read pass expires while her ballot is open.
await tab.goto(`${site}/${proposal}`);
await tab.getByLabel('Against', { exact: true }).check();
await tab.context().clearCookies();
await press(tab, 'Vote');
await tab.waitForURL(/#recorded$/);
const { votes } = await (await tab.request.get(`${site}/read/proposals/${proposal}/votes`)).json();
assert.deepEqual(votes.map((vote) => vote.voter), [ann.id]);

// An owner asks for new keys. Ann refuses hers. Ben's works after its time, and his earlier device says so.
const { page: owner } = await addMember(space, 'Olga Berg', { role: 'owner' });
async function openReplacement(page, { id }) {
  await owner.goto(`${site}/members/${id}/new-key`);
  await press(owner, 'Create a replacement link');
  await page.goto((await owner.locator('pre', { hasText: '/join#' }).textContent()).match(/https:\S+/)[0]);
  await sees(page, 'The key works after two days');
  await press(page, 'Join');
  await sees(page, 'It works from');
}
await openReplacement(thief, ann);
await tab.goto(`${site}/keys`);
await sees(tab, 'Olga Berg asked for one');
await sees(tab, 'Add a device');
await examine(tab, 'keys-replacement');
await tab.goto(`${site}/keys/code`);
await seesAfterReload(tab, 'Olga Berg has asked for a new key for you');
await laptop.reload();
await press(laptop, 'Refuse the new key');
await laptop.getByText('Did you ask for a new key?').waitFor({ state: 'detached' });
await thief.reload();
await sees(thief, 'this key was refused');

// This browser promises to keep keys, so the code is only offered.
await phone.addInitScript(() => { navigator.storage.persist = async () => true; });
await openReplacement(phone, ben);
await approve(phone, ben);
await phone.reload();
await phone.getByRole('link', { name: 'Not now' }).click();
await isHomeOf(phone, ben);
await tab.goto(`${site}/keys`);
await press(tab, 'Switch to بن علي');
await isHomeOf(tab, ben);
await tab.goto(`${site}/keys`);
await keyRow(tab, 'Chrome on Android').getByText('From a link for which an owner asked').waitFor();
await examine(tab, 'keys-replaced');
await tab.goto(`${site}/keys/code`);
await seesAfterReload(tab, 'You have a new key for which Olga Berg has asked');
await tab.getByRole('link', { name: 'Check your devices' }).click();
await sees(tab, 'Add a device');
await press(tab, 'I have checked my devices');
await tab.getByText('Olga Berg asked for it').waitFor({ state: 'hidden' });

// Every page offers a member who has signed out to sign in.
await press(tab, 'Sign out');
await sees(tab, 'Your key is still');
await tab.goto(site);
await tab.getByRole('link', { name: 'Sign in' }).waitFor();

// A browser that cannot sign in for the moment does not say that its key is lost.
await laptop.context().clearCookies();
await laptop.route(`${site}/sign-in`, (route) => route.fulfill({ status: 503 }));
await laptop.goto(`${site}/${proposal}`);
await sees(laptop, 'This browser has your key, but could not sign in');
await finish();
