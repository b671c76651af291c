// A member proposes a large amount as a standing vote, and sees when it begins to pass.

import assert from 'node:assert';
import { examine, finish } from './browser.mjs';
import { addAgent, addMember, aegis, createSpace, site } from './site.mjs';

const space = await createSpace();
const [{ page }, ben, cem] = await Promise.all([addMember(space, 'Ann Müller'), addAgent(space, 'Ben'), addAgent(space, 'Cem')]);
const field = (label) => page.getByLabel(label, { exact: true });
const press = (name) => page.getByRole('button', { name, exact: true }).click();
const textOf = async (selector) => (await page.locator(selector).innerText()).replace(/\s+/g, ' ');
const [AMOUNT, HOLD] = ['Amount (spending)', 'Approve it early once it has been passing for'];

await aegis('space', 'role', ben.id, 'owner', '--space', space);
await ben.run('policy', 'set-tiers', 'spending', 'content.amount', '--over', '1000=significant+1/2', '--window', '30d');

await page.goto(`${site}/propose`);
await field('Title').fill('New roof');
await field(AMOUNT).fill('1 500 €');
await page.getByText('More settings').click();
await field(HOLD).fill('7');
await press('Check before you open it');
await page.getByRole('link', { name: 'Voting must last longer' }).waitFor();
await field(HOLD).fill('2 days');
await examine(page, 'standing-form');
await press('Check before you open it');
assert.match(await textOf('#tier'), /over 1000, so this proposal is significant, and .* half a vote against/);
assert.match(await textOf('#settings'), /Amount 1 500 .*Significant .*against it as 0\.5 Approved after passing for 2 days/);
await examine(page, 'standing-check');
await press('Open voting');
await page.waitForURL(/\/prop_\d+$/);
const roof = new URL(page.url()).pathname.slice(1);
assert.equal(await textOf('#hold'), 'Not passing. It is approved once it has been passing for 2 days.');
assert.match(await textOf('main'), /Voting ends earlier if the proposal keeps passing for 2 days\. Amount \(spending\): 1 500/);

await Promise.all([ben.run('vote', roof, 'for'), cem.run('vote', roof, 'for')]);
await page.getByText('unless it stops passing').waitFor();
await examine(page, 'standing-vote');

// A copy keeps the amount, and the window adds the first one to it.
await page.goto(`${site}/propose?copy=${roof}`);
assert.deepEqual(await Promise.all([AMOUNT, HOLD].map((label) => field(label).inputValue())), ['1500', '2 days']);
await field(AMOUNT).fill('10');
await press('Check before you open it');
assert.match(await textOf('#tier'), /together with the author's earlier 1500/);
await finish();
