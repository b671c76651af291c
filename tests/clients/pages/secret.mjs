// A member checks the device once, and then votes in a secret vote. The page encrypts the answer, and sends nothing that
// tells it.
//
// usage: node secret.mjs PAGE AGENT KEY ANSWER
//
// PAGE is the address of the proposal, and KEY the file with the agent's private key. ANSWER is the label to choose.

import assert from 'node:assert';
import { readFileSync } from 'node:fs';
import { ballotCode } from '../../../clients/js/secret.js';
import { Key } from '../../../clients/js/signing.js';
import { examine, finish, openWindow } from './browser.mjs';

const [address, agent, file, answer] = process.argv.slice(2);
const pem = readFileSync(file, 'utf8');
const { jwk } = await Key.fromPem(pem);
const pkcs8 = [...Buffer.from(pem.split('-----')[2], 'base64')];
// Only the page of a secret vote has the modules that encrypt.
const page = await openWindow({ bytesMax: 100_000 });
await page.goto(address);
await page.getByText('This browser has no key of yours').waitFor();

// Stores the key in the browser, as joining does.
await page.evaluate(async ([id, data, publicJwk]) => {
  const genesis = await (await fetch('/api/v1/consensus/genesis')).text();
  const digest = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(genesis));
  const pair = {
    privateKey: await crypto.subtle.importKey('pkcs8', Uint8Array.from(data), 'Ed25519', false, ['sign']),
    publicKey: await crypto.subtle.importKey('jwk', publicJwk, 'Ed25519', true, ['verify']),
  };
  const cluster = Array.from(new Uint8Array(digest), (byte) => byte.toString(16).padStart(2, '0')).join('');
  const identity = { agent: id, cluster, genesis, pair, since: Date.now(), registrar: '', type: 'llm' };
  const opening = indexedDB.open('aegis', 1);
  await new Promise((resolve) => { opening.onsuccess = resolve; });
  const transaction = opening.result.transaction('keys', 'readwrite');
  transaction.objectStore('keys').put(identity, 'own');
  await new Promise((resolve) => { transaction.oncomplete = resolve; });
  opening.result.close();
}, [agent, pkcs8, jwk]);
await page.reload();
await page.locator(`html[data-reader="${agent}"]`).waitFor();
// This contains only the time at which the page has signed in.
await page.evaluate(() => sessionStorage.clear());

const sent = [];
page.on('request', (request) => { if (request.url().endsWith('/votes')) sent.push(JSON.parse(request.postData())); });
await page.getByText('whoever runs the node that serves this page').waitFor();
await page.getByText('not yet reviewed').waitFor();
const part = (name) => page.locator(`[data-challenge=${name}]`);
const shownCode = () => part('code').filter({ hasText: /^[0-9a-f]{4}(-[0-9a-f]{4}){9}$/ }).innerText();
const check = page.getByRole('button', { name: 'Check this device' });
assert(await check.isHidden());
await page.getByLabel(answer, { exact: true }).check();
const checked = await shownCode();
await examine(page, 'secret');

await check.press('Enter');
await page.locator('[data-challenge=checked]:focus').waitFor();
assert.equal(await part('checked-code').innerText(), checked);
console.log(`check: ${await part('command').innerText()}\nchecked: ${checked}`);
const code = await shownCode();
assert.notEqual(code, checked);
assert.equal(sent.length, 0);
await examine(page, 'secret-checked');

await page.getByRole('button', { name: 'Vote', exact: true }).click();
const recorded = page.locator('#recorded');
await recorded.waitFor();
const [said] = (await recorded.locator('p').first().innerText()).split(/(?<=\.) /);
console.log(`voted: ${said}`);
for (const { signature, ...others } of sent) {
  const claims = JSON.parse(Buffer.from(signature.split('.')[1], 'base64url'));
  console.log(`sent: ${Object.keys(others)}\nsigned: ${Object.keys(claims)}`);
  assert.equal(await ballotCode(Buffer.from(claims.encrypted, 'base64url')), code);
}
await recorded.getByText(code).waitFor();
console.log(`code: ${code}`);
await finish();
