// Two people decide something in a private space, while nodes fail. Prints each step, and then waits for a line on standard
// input.

import { createInterface } from 'node:readline';
import { finish, openWindow } from './browser.mjs';
import { addMember, aegis, createSpace, site } from './site.mjs';

const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
const step = async (text) => {
  console.log(text);
  await lines.next();
};

const space = await createSpace();
const [{ page: ann }, { page: ben }] = [await addMember(space, 'Ann'), await addMember(space, 'Ben')];
const stranger = await openWindow();
const address = `${site}/${await aegis('propose', '--space', space, '--quiet', '--open', '--title', 'A new roof')}`;
for (const page of [ann, ben, stranger]) await page.goto(address);
await stranger.getByRole('heading', { name: 'There is nothing here that you can see' }).waitFor();
await ben.getByText('0 of 2 have voted').waitFor();

// The leader is killed after Ann has clicked, and before a node answers.
let isHeld = false;
await ann.route('**/api/v1/consensus/votes', async (route) => {
  if (!isHeld) {
    isHeld = true;
    await step('Ann has clicked');
  }
  await route.continue();
});
await ann.getByLabel('For', { exact: true }).check();
await ann.getByRole('button', { name: 'Vote', exact: true }).click();
await ann.getByRole('heading', { name: 'Your vote' }).waitFor();
// Ben's page refreshes by itself.
await ben.getByText('1 of 2 have voted').waitFor();

await step('Ben has seen that Ann has voted');
await ben.reload();
await ben.getByLabel('For', { exact: true }).check();
await ben.getByRole('button', { name: 'Vote', exact: true }).click();
for (const page of [ben, ann]) {
  const [link, counted] = [page.getByRole('link', { name: 'See the result' }), page.getByText('Your vote was counted')];
  await link.or(counted).filter({ visible: true }).waitFor();
  // The committee may already have certified the result when the page is opened.
  if (await link.isVisible()) await link.click();
  await counted.waitFor();
  await page.getByRole('heading', { name: 'This result is proven' }).waitFor();
}
await step('both have the proof');

await ann.goto(`${site}/cluster`);
await ann.getByText('Nothing can be decided now').waitFor();
console.log('the page of the cluster says why nothing works');
await finish();
