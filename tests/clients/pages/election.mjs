// Members elect a board, find a tie, and hold a run-off. They also read a count with transfers, and raise a threshold.

import assert from 'node:assert';
import { examine, finish } from './browser.mjs';
import { addAgent, addMember, createSpace, site } from './site.mjs';

const space = await createSpace();
const [{ page }, ben, cem] = await Promise.all([addMember(space, 'Ann Müller'), addAgent(space, 'Ben'), addAgent(space, 'Cem')]);
const [ADA, BO, MIA, LEILA] = ['Arm, Ada', 'Bell, Bo', 'Mia Müller', 'ليلى حداد'];
const field = (label) => page.getByLabel(label, { exact: true });
const press = (name) => page.getByRole('button', { name, exact: true }).click();
const textOf = async (selector) => (await page.locator(selector).innerText()).replace(/\s+/g, ' ');
const heading = (name) => page.getByRole('heading', { name, exact: true }).waitFor();
async function check() {
  await press('Check before you open it');
  await page.getByText('nobody can change it').waitFor();
}
async function open() {
  await press('Open voting');
  await page.waitForURL(/\/prop_\d+$/);
  return new URL(page.url()).pathname.slice(1);
}

await page.goto(`${site}/propose`);
assert.equal(await field('How many are elected?').isVisible(), false);
await field('Title').fill('The board');
await field('Choose several options').check();
await field('Options').fill([ADA, BO, MIA, LEILA].join('\n'));
await field('How many are elected?').fill('5');
await field('How many can each voter choose?').fill('2');
await press('Check before you open it');
await page.getByRole('link', { name: 'from 1 to 4' }).waitFor();
await field('How many are elected?').fill('2');
await examine(page, 'election-form');
await page.getByText('More settings').click();
await field('Who sees the answers?').selectOption('Hidden until voting ends');
await check();
assert.match(await textOf('#settings'), /Seats 2 Choices, at most 2 If options are tied A tie decides nothing/);
const board = await open();
await Promise.all([ben.run('vote', board, ADA, MIA), cem.run('vote', board, ADA)]);

// A ballot above the limit is not sent.
assert.match(await textOf('main'), /Choose up to 2 2 are elected\..*The 2 options with the most votes are elected\..*A tie decides nothing\./);
for (const name of [ADA, BO, MIA]) await field(name).check();
await press('Vote');
await page.getByText('You can choose at most 2.').waitFor();
await examine(page, 'election-ballot');
await field(MIA).uncheck();
assert.match(await textOf('form[data-ballot]'), /You have chosen 2 of at most 2\..*Your answer: Arm, Ada; Bell, Bo Nobody/);
await press('Vote');

const TIE = '“Bell, Bo” and “Mia Müller” are tied for the last seat. In this vote, a tie decides nothing.';
await heading('This result is proven');
assert.equal(await textOf('#outcome'), `1 of 2 seats filled, with a tie Elected: Arm, Ada. ${TIE}`);
assert.match(await textOf('#count tbody'), /^Arm, Ada 3 Elected Bell, Bo 1 Tied Mia Müller 1 Tied/);
await examine(page, 'election-tie');

// The browser notices a page that gives a tied option the seat.
await page.route(`${site}/${board}`, async (route) => {
  const response = await route.fetch();
  const body = (await response.text()).replace('data-elected="option-01"', 'data-elected="option-01 option-02"');
  await route.fulfill({ response, body });
});
await page.reload();
await heading('This result is not proven');

await press('Propose a run-off');
await page.getByText('This is a run-off').waitFor();
const copied = ['Title', 'Options', 'How many are elected?', 'How many can each voter choose?'];
assert.deepEqual(await Promise.all(copied.map((label) => field(label).inputValue())), ['Run-off: The board', `${BO}\n${MIA}`, '1', '1']);
await check();
const runOff = await open();
await Promise.all([ben.run('vote', runOff, MIA), cem.run('vote', runOff, MIA)]);
await field(BO).check();
await press('Vote');
await heading('This result is proven');
assert.equal(await textOf('#outcome'), 'Mia Müller wins');
assert.equal(await page.getByText('Propose a run-off').count(), 0);

const options = [ADA, BO, MIA, LEILA].flatMap((label) => ['--option', label]);
const council = await ben.run('propose', '--quiet', '--open', '--title', 'The council', '--method', 'ranked-choice', '--seats', '2', ...options);
await Promise.all([ben.run('vote', council, ADA, MIA), cem.run('vote', council, ADA, MIA, BO)]);
await page.goto(`${site}/${council}`);
for (const name of [ADA, LEILA]) await page.getByRole('button', { name: `Add ${name}` }).click();
await press('Vote');
await heading('This result is proven');
assert.equal(await textOf('#outcome'), '2 of 2 seats filled Elected: “Arm, Ada” and “Mia Müller”.');
assert.match(await textOf('#count'), /Stage 2 Arm, Ada has 1 vote more than the quota.*Mia Müller gets 0\.66666 from 2 ballots/);
await examine(page, 'election-transfers');

await page.goto(`${site}/propose`);
await field('Title').fill('Sell the house');
await page.getByText('More settings').click();
await field('Share of the votes that it needs').fill('40');
await field('How many must vote?').fill('50,1 %');
await press('Check before you open it');
await page.getByRole('link', { name: 'You can only ask for a larger share' }).waitFor();
await field('Share of the votes that it needs').fill('4/5');
await check();
assert.match(await textOf('#settings'), /Threshold 4\/5.*Must vote, at least 50\.1 %/);
await open();
await page.getByText('It passes if at least four fifths').waitFor();

await page.goto(`${site}/decisions`);
assert((await textOf('#proposals')).includes(TIE));
await page.getByRole('link', { name: 'Minutes' }).click();
await page.getByText(TIE).waitFor();
await finish();
