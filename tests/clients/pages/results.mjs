// Members follow a vote while others vote, and read results and minutes.

import assert from 'node:assert';
import { examine, finish } from './browser.mjs';
import { addAgent, addMember, aegis, createSpace, site } from './site.mjs';

const space = await createSpace();
const [ann, ben, cem, dara, eve] = await Promise.all([
  addMember(space, 'Ann Müller', { locale: 'en-DE', timezoneId: 'Europe/Berlin' }),
  addAgent(space, '李小本'), addAgent(space, 'جميل حداد'), addAgent(space, 'Дарья Орлова'), addAgent(space, 'Eve <b>'),
]);
const { page } = ann;
const propose = (title, ...options) => ben.run('propose', '--quiet', '--title', title, ...options);
const between = (...voters) => ['--open', '--electorate', voters.map(({ id }) => id).join()];
// An outcome is read once it is certified.
const textOf = async (selector) => (await page.locator(selector).filter({ hasNot: page.locator('.pending:visible') }).innerText()).replace(/\s+/g, ' ');
const heading = (name) => page.getByRole('heading', { name, exact: true });

// An open vote lists the votes as they come in, and keeps what Ann is typing.
await eve.run('delegation', 'create', dara.id);
const roof = await propose('A new roof', '--description', 'The old one leaks.', '--content', '{"sum": 100.0}', '--open');
await page.goto(`${site}/${roof}`);
await page.getByText('Proposed by 李小本').waitFor();
assert.match(await page.locator('time').first().innerText(), /^\w+day, \d+ \w+.* \d\d?:\d\d$/);
await page.getByText('Give a reason').click();
const reason = page.getByLabel('Your reason');
await reason.fill('It drips');
await ben.run('vote', roof, 'against', '--reason', 'An old reason');
await ben.run('vote', roof, 'for', '--reason', 'I have seen the <attic>.');
await dara.run('vote', roof, 'against');
await page.getByText('3 of 5 have voted').waitFor();
// The count and the lists are separate reads, so the lists may follow with the next update.
await page.locator('#voters li', { hasText: 'Against' }).filter({ hasText: 'Дарья Орлова' }).waitFor();
assert.equal(
  await textOf('#voters'),
  'Who voted how Дарья Орлова Against 李小本 For I have seen the <attic>. '
  + 'Voted through a delegate Eve <b> through Дарья Орлова Not voted yet Ann Müller, جميل حداد',
);
await page.keyboard.type(' on my bed.');
assert.equal(await reason.inputValue(), 'It drips on my bed.');
await examine(page, 'open-vote');

// A vote that was on its way during a reload is reported as not sent.
async function vote() {
  await page.getByLabel('For', { exact: true }).check();
  await page.getByRole('button', { name: 'Vote', exact: true }).click();
}
await page.route('**/api/v1/consensus/votes', (route) => route.abort());
await vote();
await page.getByText('Not sent yet.').waitFor();
await page.reload();
await page.unrouteAll();
await page.getByText('Your last answer was not sent').waitFor();
assert.equal(await reason.inputValue(), 'It drips on my bed.');
await vote();
await heading('Your vote is recorded').waitFor();
assert(await page.getByText('Your last answer was not sent').isHidden());

// The result, in a browser that translates everything that it may.
await page.addInitScript(() => document.addEventListener('readystatechange', () => {
  for (const element of document.querySelectorAll('h1, [data-signed]')) {
    if (element.translate) element.textContent = 'Übersetzt';
  }
}));
await Promise.all([cem.run('vote', roof, 'for'), eve.run('vote', roof, 'against')]);
await page.locator('#outcome').waitFor();
await page.getByText('Your vote was counted').waitFor();
assert.match(await textOf('#outcome'), /^Approved 3 of 5 voted for it; more than half is needed\.$/);
assert.match(await textOf('#finality'), /^This result is not final until /);
assert.match(await textOf('#count table'), /For 3 60,0 % Against 2 40,0 %/);
assert.doesNotMatch(await textOf('main'), /committee|`/);
await examine(page, 'result-in-space');
await page.setViewportSize({ width: 375, height: 667 });
const tops = [];
for (const name of ['The count', 'The proposal', 'Your vote', 'This result is proven', 'Who voted how']) {
  tops.push((await heading(name).boundingBox()).y);
}
assert.deepEqual(tops, tops.toSorted((a, b) => a - b));
assert(tops[0] < 667 / 2 + 100, `the count is ${tops[0]} pixels down`);

// An author swaps the names of two options, and hides a word in invisible characters.
const swapped = await propose(
  'Lunch\u{e006e}\u{e006f}', '--method', 'plurality', '--options', 'fish,rice', '--content', '{"alternatives": ["Rice", "Fish"]}',
  ...between(ann, ben),
);
await page.goto(`${site}/${swapped}`);
assert.equal(await textOf('h1'), 'Lunch\ufffd\ufffd');
await page.getByLabel('Rice (fish)').check();
await page.getByRole('button', { name: 'Vote', exact: true }).click();
await heading('Your vote is recorded').waitFor();

// The page renews its read pass, and goes on following the vote.
await page.context().clearCookies();
await ben.run('vote', swapped, 'fish');
await page.locator('#outcome').waitFor();
await page.getByText('Your vote was counted').waitFor();
assert.equal(await textOf('#outcome'), 'Rice (fish) wins');

// Hidden answers appear when the result is certified.
const hidden = await propose('A new chair', '--hide-results', ...between(ben, cem));
await ben.run('vote', hidden, 'against', '--reason', 'Too soon');
await page.goto(`${site}/${hidden}`);
assert.equal(await textOf('#voters'), 'Not voted yet جميل حداد');
assert.equal(await page.getByText('A new chair').filter({ visible: true }).count(), 1);
await cem.run('vote', hidden, 'against');
await page.locator('#outcome').waitFor();
await page.getByText('Too soon').waitFor();

const summer = new Date(Date.now() + 100 * 86_400_000);
const [tie, budget, later] = await Promise.all([
  propose('Drinks', '--method', 'ranked_choice', '--options', 'Tea,Cocoa', '--tie', 'by-id', ...between(ben, cem)),
  propose('The yard', '--method', 'budget', '--options', 'Trees=1500,Bench=900,Pond=2800', '--budget', '3000', ...between(ben, dara, eve)),
  propose('Summer party', '--opens', summer.toISOString()),
]);
await Promise.all([
  ben.run('vote', tie, 'Tea'), cem.run('vote', tie, 'Cocoa'),
  ben.run('vote', budget, 'Trees'), dara.run('vote', budget, 'Trees,Pond').then(() => eve.run('vote', budget, 'Trees,Pond')),
]);
await page.goto(`${site}/${tie}`);
assert.match(await textOf('#outcome'), /^\w+ wins by the rule for ties If a tie had been broken differently, \w+ could have won\.$/);
await page.goto(`${site}/${budget}`);
assert.equal(await textOf('#outcome'), '1 of 3 funded Funded: Trees.');
assert.match(await textOf('#count tbody'), /^Trees 3 1\.500 Yes Pond 2 2\.800 No Bench 0 900 No/);
await examine(page, 'budget-result');
await page.goto(`${site}/${later}`);
const inBerlin = (options) => summer.toLocaleString('en-DE', { timeZone: 'Europe/Berlin', ...options });
const opens = `Opens ${inBerlin({ weekday: 'long' })}.*${inBerlin({ hour: 'numeric', minute: '2-digit' }).replace(/^0/, '')}`;
assert.match(await textOf('main'), new RegExp(opens));

await page.goto(`${site}/decisions`);
const row = (title) => page.locator('main li', { hasText: title }).innerText();
assert.match(await row('Summer party'), new RegExp(`${opens}.*Proposed by 李小本`, 's'));
assert.match(await row('The yard'), /Funded: Trees\./);
assert.match(await row('Drinks'), /Decided.*By the rule for ties/s);
await examine(page, 'decisions-in-space');
await page.getByRole('link', { name: 'Minutes' }).click();
assert.match(await textOf('main'), /A new roof.*The old one leaks\. Approved.*A new chair.*Rejected/);
assert((await textOf('main')).includes(`It is at ${site}/prop_`));
await examine(page, 'minutes');
await page.emulateMedia({ media: 'print' });
assert.equal(await page.locator('nav, form, button').filter({ visible: true }).count(), 0);
await page.emulateMedia({ media: null });

await page.goto(`${site}/search?q=attic`);
await page.getByText('reason of 李小本').waitFor();

// A reader gets no ballot.
const fence = await propose('A new fence', '--open');
await aegis('space', 'role', ann.id, 'reader', '--space', space);
await page.goto(`${site}/${fence}`);
await heading('You can read this, but not vote on it').waitFor();
assert.equal(await page.locator('form').count(), 0);

// A page that cannot refresh itself says so.
await page.goto(`${site}/cluster`);
await page.context().setOffline(true);
await page.getByText('This page may be out of date.').waitFor();
await finish();
