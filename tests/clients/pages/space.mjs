// A member of a private space proposes a vote, answers it, and opens every other page.

import assert from 'node:assert';
import { examine, finish, openWindow } from './browser.mjs';
import { addMember, createSpace, site } from './site.mjs';

const space = await createSpace();
const { id: member, page } = await addMember(space, 'Ann Müller');
const stranger = await openWindow();

await page.goto(`${site}/propose`);
await page.getByLabel('Title').fill('A new roof');
await page.getByRole('button', { name: 'Check' }).click();
await page.getByText(`Everybody in ${space}`).waitFor();
await examine(page, 'check-in-space');
await page.getByRole('button', { name: 'Open voting' }).click();
await page.waitForURL(/\/prop_/);
const proposal = new URL(page.url()).pathname;
assert.equal(await page.locator('h1').innerText(), 'A new roof');

await stranger.goto(site + proposal);
assert.equal(await stranger.locator('h1').innerText(), 'There is nothing here that you can see');

await page.getByLabel('For', { exact: true }).check();
await page.getByRole('button', { name: 'Vote', exact: true }).click();
await page.getByRole('heading', { name: 'Your vote' }).waitFor();

for (const path of ['/', proposal, '/decisions', '/members', `/members/${member}`, '/keys', '/search?q=roof']) {
  const answer = await page.request.get(site + path, { headers: { accept: 'text/html' } });
  assert(answer.ok(), `${path}: ${answer.status()} ${await answer.text()}`);
}
await finish();
