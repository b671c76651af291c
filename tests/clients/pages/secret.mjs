// A member checks the device once, and then votes in a secret vote. The page encrypts the answer, and sends nothing that
// tells it.
//
// usage: node secret.mjs PAGE AGENT KEY ANSWER
//
// PAGE is the address of the proposal, and KEY the file with the agent's private key. ANSWER is the label to choose.

import assert from 'node:assert';
import { ballotCode } from '../../../clients/js/secret.js';
import { examine, finish, openWindow, useKey } from './browser.mjs';

const [address, agent, file, answer] = process.argv.slice(2);
const page = await openWindow();
await page.goto(address);
await page.getByText('This browser has no key of yours').waitFor();
await useKey(page, agent, file);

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
