// A visitor watches four nodes. Where they must act or fail, the journey prints a line and waits for one on standard input.

import assert from 'node:assert/strict';
import { createInterface } from 'node:readline';
import { examine, finish, fits, openWindow } from './browser.mjs';

const [first, leader] = process.argv.slice(2);
const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
async function step(text) {
  console.log(text);
  await lines.next();
}

const page = await openWindow();
const sees = (text) => page.getByText(text).filter({ visible: true }).first().waitFor();
const term = async () => Number((await page.locator('#nodes').innerText()).match(/in term (\d+)/)[1]);
async function look(name) {
  await examine(page, name);
  for (const width of [390, 1280]) await fits(page, `${name}-${width}`, { width, height: 1500 }, 'h1:visible');
}

await page.goto(`${leader}/cluster`);
await sees('node-3 leads in term');
const firstTerm = await term();
await step("the leader's page is open");
for (const text of ['Votes: 3', 'Certificates: 1', 'Primary', 'Lunch']) await sees(text);
await look('cluster-working');

await step('the decision is certified');
await sees('This page gets no answer from node-3.');
assert.doesNotMatch(await page.locator('main').innerText(), /healthy/);
if (process.env.PICTURES) await page.screenshot({ path: `${process.env.PICTURES}/cluster-cut-off.png` });
await page.getByRole('link', { name: 'node-1' }).click();
await sees(/node-[12] leads in term/);
assert.ok(await term() > firstTerm);
await sees('so its seat in the committee does not sign');
assert.equal(await page.locator('#findings li', { hasText: 'node-3' }).count(), 1);

await step('another node leads');
await sees('Waiting for a certificate: 1');
await sees('certifies no decision');
await look('cluster-two-seats-down');
await page.getByRole('link', { name: 'Dinner' }).click();
assert.match(await page.locator('#outcome').innerText(), /Not certified yet/);
await page.getByText('This result is stored, but not certified yet.').click();
await sees(/Silent seats: node-3 and node-4/);
await look('result-not-certified');
await page.goto(`${first}/decisions`);
assert.match(await page.locator('main li', { hasText: 'Dinner' }).innerText(), /Not certified yet/);
await look('decisions-with-bars');
await page.getByRole('link', { name: 'Lunch' }).click();
await page.getByText('Certified by 3 of the 4 servers').click();
for (const text of [/Signed by node-\d, node-\d and node-\d/, /Stored as entry \d+/, /^Checked in this browser/]) await sees(text);
await look('result-certified');

await step('a decision waits');
await page.goto(`${first}/cluster`);
await sees('Nothing can be decided now');
await page.goto(`${first}/prop_1`);
await sees('This node reaches no leader');
await sees('Certified by 3 of the 4 servers');
await examine(page, 'result-possibly-old');

// A node that hangs closes no connection.
await page.goto(`${first}/cluster`);
await step('a result is possibly old');
await sees('This page gets no answer from node-1.');
await finish();
