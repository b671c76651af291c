// A member of a private space proposes a vote, answers it, and opens every other page.
//
// usage: node space.mjs LINK

import { examine, finish, join, openWindow } from './browser.mjs';

const [page, stranger] = [await openWindow(), await openWindow()];
await join(page, process.argv[2]);
const origin = new URL(page.url()).origin;

await page.goto(`${origin}/propose`);
await page.getByLabel('Title').fill('A new roof');
await page.getByRole('button', { name: 'Check' }).click();
await page.getByText('Everybody in board decides').waitFor();
await examine(page, 'check-in-space');
await page.getByRole('button', { name: 'Open voting' }).click();
await page.waitForURL(/prop_/);
const proposal = new URL(page.url()).pathname;
console.log(`proposed: ${await page.locator('h1').innerText()}`);

await stranger.goto(origin + proposal);
console.log(`a stranger: ${await stranger.locator('h1').innerText()}`);

await page.getByLabel('For', { exact: true }).check();
await page.getByRole('button', { name: 'Vote', exact: true }).click();
await page.getByRole('heading', { name: 'Your vote' }).waitFor();

const member = await page.locator('html').getAttribute('data-reader');
for (const path of ['/', proposal, '/decisions', '/members', `/members/${member}`, '/keys', '/search?q=roof']) {
  const answer = await page.request.get(origin + path, { headers: { accept: 'text/html' } });
  if (!answer.ok()) console.log(`${path}: ${answer.status()} ${await answer.text()}`);
}
await finish();
