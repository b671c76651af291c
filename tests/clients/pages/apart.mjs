// A browser and an agent edit a draft on two nodes that cannot reach each other, and neither has a majority. Where nodes must
// stop or start, the journey prints a line and waits for one on standard input.
//
// usage: node apart.mjs NODE OTHER_NODE KEY_OF_A1 KEY_OF_A2

import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import { Key, sha256 } from '../../../clients/js/signing.js';
import { finish, openWindow, useKey } from './browser.mjs';

const [node, otherNode, ownKey, agentsKey] = process.argv.slice(2);
const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
async function step(text) {
  console.log(text);
  await lines.next();
}

const iat = Math.floor(Date.now() / 1000);
const aud = await sha256(await (await fetch(`${node}/api/v1/consensus/genesis`)).text());
const key = await Key.fromPem(readFileSync(agentsKey, 'utf8'));
const pass = await key.sign('aegis-draft+jws', { aud, sub: 'a2', iat, exp: iat + 3_600, origin: '' });

/** Sends a request of the agent until the other node gives the expected answer. */
async function askAsAgent(path, body, isExpected = () => true) {
  const headers = { authorization: `DraftPass ${pass}`, 'content-type': 'application/json' };
  const request = { method: body ? 'POST' : 'GET', headers, body: JSON.stringify(body) };
  let last;
  for (const deadline = Date.now() + 60_000; Date.now() < deadline; await pause(100)) {
    const answer = await fetch(`${otherNode}/api/v1/consensus${path}`, request).catch(String);
    last = await answer.json?.() ?? answer;
    if (answer.ok && isExpected(last)) return last;
  }
  throw new Error(`${path}: ${JSON.stringify(last)}`);
}

const { id } = await askAsAgent('/drafts', { id: 'benches', title: 'Benches', text: 'We buy two benches.', editors: ['a1'] });
const page = await openWindow();
page.setDefaultTimeout(60_000);
const sees = (text) => page.getByText(text).filter({ visible: true }).first().waitFor();
const text = page.locator('#text:not([readonly])');
await page.goto(node);
await useKey(page, 'a1', ownKey);
while (!(await page.goto(`${node}/drafts/${id}`)).ok()) await pause(100);

await step('both nodes have the draft');
await page.reload();
await text.fill('We buy two green benches.');
await sees('Saved on one server');

await step('the browser has edited');
await text.fill('We buy two green benches. Soon!');
await sees('Saved only on this device');
await askAsAgent(`/drafts/${id}/edits`, { id: 'three', field: 'text', old: 'buy', new: 'build' });

await step('the agent has edited');
const merged = 'We build two green benches. Soon!';
await page.waitForFunction((expected) => document.querySelector('#text').value === expected, merged);
await askAsAgent(`/drafts/${id}`, undefined, (draft) => draft.text === merged);
await finish();
