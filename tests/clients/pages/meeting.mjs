// Twelve of forty members meet, with three proxies. They pass an amendment, the amended motion and a secret election, and
// sign the minutes. Four members use the pages. Commands stand in for the phones of the others, since they are cheaper.

import assert from 'node:assert';
import { writeFileSync } from 'node:fs';
import { examine, finish, fits } from './browser.mjs';
import { addAgent, addMember, aegis, createSpace, mailTo, site } from './site.mjs';

// The rules for meetings would otherwise take effect only after four days.
const policy = JSON.parse(await aegis('policy', 'show', 'significant', '--output', 'json'));
writeFileSync('policy.json', JSON.stringify({ ...policy, version: 2, appeal_window_s: 0, implementation_delay_s: 0 }));
await aegis('policy', 'install', 'policy.json');
await aegis('policy', 'allow-secret-votes');

const [PHONE, WALL] = [{ width: 390, height: 844 }, { width: 1280, height: 720 }];
const space = await createSpace();
const range = (first, last) => Array.from({ length: last - first + 1 }, (_, n) => first + n);
const members = await Promise.all(range(1, 40).map((n) => (
  [1, 2, 3, 13].includes(n) ? addMember(space, `Member ${n}`, { role: n === 1 ? 'manager' : 'member' }) : addAgent(space, `Member ${n}`)
)));
const member = (n) => members[n - 1];
const [chair, secretary, holder, giver] = [1, 2, 3, 13].map((n) => member(n).page);
const voteAll = (numbers, id, answer) => Promise.all(numbers.map((n) => member(n).run?.('vote', id, answer)));
const field = (page, label) => page.getByLabel(label, { exact: true });
const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
const follow = (page, name) => page.getByRole('link', { name, exact: true }).first().click();
const sees = (page, text) => page.getByText(text).first().waitFor({ timeout: 60_000 });
async function pick(page, legend, n) {
  const picker = page.getByRole('group', { name: legend, exact: true });
  await picker.getByLabel('Search by name').fill(member(n).name);
  await picker.locator(`[value="${member(n).id}"]`).check();
}
async function submitted(page, button) {
  await press(page, button);
  await page.waitForURL(/\/prop_\d+$/);
  return new URL(page.url()).pathname.slice(1);
}

await chair.goto(`${site}/meetings`);
await follow(chair, 'Propose rules');
for (const [label, value] of [
  ['Days of notice', '0'], ['Quorum, as a share of the members', '30 %'], ['Proxies that one member can hold', '2'],
  ['Seconds of the last call', '15'],
]) await field(chair, label).fill(value);
await examine(chair, 'meeting-rules');
await press(chair, 'Check it');
const rules = await submitted(chair, 'Open voting');
await voteAll(range(1, 40), rules, 'for');
for (const page of [secretary, holder, giver, chair]) {
  await page.goto(`${site}/${rules}`);
  await field(page, 'For').check();
  await press(page, 'Vote');
  await sees(page, page === chair ? 'This result is proven' : 'You voted for it.');
}

const MAILBOX = 'member@example.org';
await aegis('registrar', 'mail', space, '--mails-a-day', '50');
await giver.goto(`${site}/mail`);
await giver.getByLabel('Mail address').fill(MAILBOX);
await press(giver, 'Send a confirmation');
await giver.goto((await mailTo(MAILBOX, /Confirm your mail address/)).links[0]);
await press(giver, 'Confirm');
await sees(giver, 'You get mail at');

await chair.goto(`${site}/meetings`);
await follow(chair, 'Plan a meeting');
await field(chair, 'Title').fill('Annual <meeting>');
await field(chair, 'Place').fill('The hall');
await field(chair, 'Start').fill(await chair.evaluate(() => new Date().toLocaleString('sv').slice(0, 16).replace(' ', 'T')));
await pick(chair, 'Chair', 1);
await pick(chair, 'Secretary', 2);
await pick(chair, /^Deputy/, 5);
await examine(chair, 'meeting-plan');
await press(chair, 'Check it');
await press(chair, 'Plan it');
await chair.waitForURL(/\/meetings\/[0-9a-f]{64}$/);
const address = chair.url();
const meeting = address.split('/').pop();
const act = (n, name, ...words) => member(n).run('meeting', name, meeting, ...words);
const lastVote = async () => (await (await chair.request.get(`${site}/read/meetings/${meeting}`)).json()).vote;

async function add(title, fill) {
  await follow(chair, 'Add a motion or an election');
  await field(chair, 'Title').fill(title);
  await fill();
  await press(chair, 'Check it');
  const id = await submitted(chair, 'Put it to the meeting');
  await chair.goto(address);
  return id;
}
const WORDING = 'The yearly fee is **60** euros for each garden. It is due on the first of March, and covers water and insurance.';
const motion = await add('Raise the fee to 60', async () => {
  await chair.locator('[name=text]').fill(WORDING);
  await examine(chair, 'meeting-motion');
});
await add('The treasurer', async () => {
  await field(chair, 'Choose one option').check();
  await field(chair, 'Options').fill('Oak\nAsh\nFir\nYew\nBirch\nMaple\nWillow');
  await field(chair, 'What does it need to win?').selectOption('absolute');
  await field(chair, 'Who sees the answers?').selectOption('Secret');
});
await field(chair, 'Items before the votes, one on each line').fill('Welcome\nThe report of the board');
await field(chair, 'Items after the votes').fill('Any other business');
await examine(chair, 'meeting-notice');
await press(chair, 'Give notice');
await sees(chair, 'The report of the board');

const notice = await mailTo(MAILBOX, /Meeting: Annual <meeting>/);
assert.match(notice.text, /2\. The report of the board\n {4}3\. Vote: Raise the fee to 60\n[^]*5\. Any other business[^]*secret/);
assert.equal(notice.links[0], address);
await giver.goto(site);
await follow(giver, 'Annual <meeting>');
await follow(giver, 'Give a proxy');
await pick(giver, 'Who votes for you?', 3);
await examine(giver, 'meeting-proxy');
await press(giver, 'Give the proxy');
await sees(giver, 'has not accepted your proxy yet');
await holder.goto(address);
await press(holder, 'Accept the proxy');
await sees(holder, 'You also vote for');
for (const n of [14, 15]) {
  await act(n, 'give-proxy', '--holder', member(4).id);
  await act(4, 'accept-proxy', member(n).id);
}

await secretary.goto(address);
for (const page of [chair, secretary, holder]) {
  await press(page, 'I am here');
  await sees(page, 'You are marked as present.');
}
await holder.goto(`${site}/${motion}`);
await follow(holder, 'Propose an amendment');
await field(holder, 'Title').fill('Raise the fee to 50');
await holder.locator('[name=text]').fill(WORDING.replace('60', '50'));
await press(holder, 'Check it');
const amendment = await submitted(holder, 'Put it to the meeting');
await holder.goto(address);

const open = (title) => chair.getByRole('listitem').filter({ hasText: title }).getByRole('button', { name: 'Open the vote' }).click();
await sees(chair, 'Its amendment comes first.');
await sees(chair, '3 present, 1 represented, 12 of 40 needed.');
await sees(chair, 'Too few members are present');
const OTHERS = range(4, 12);
await Promise.all(OTHERS.map((n) => act(n, 'attend')));
const projector = giver;
await projector.goto(`${address}/projector`);
await sees(projector, '12 members are present.');

async function voteOn(page, answer) {
  await follow(page, 'Vote');
  await field(page, answer).check();
  await press(page, 'Vote');
  await page.waitForURL(address);
}
async function result(words) {
  await sees(projector, 'Last call:');
  await sees(projector, words);
  await sees(chair, 'Last result');
}

// Five members are for it. They win through their proxies, against six. The secretary does not vote.
await open('Raise the fee to 50');
await voteOn(holder, 'For');
await Promise.all([voteAll(range(4, 6), amendment, 'for'), voteAll(range(7, 12), amendment, 'against'), voteOn(chair, 'For')]);
await sees(projector, '11 of 12 present have voted.');
await sees(projector, 'Still missing:');
await examine(projector, 'meeting-projector');
await examine(chair, 'meeting-chair');
await press(chair, 'Last call: end in 15 seconds');
await sees(secretary, 'Last call:');
await follow(secretary, 'Vote');
await field(secretary, 'For').waitFor();
await sees(secretary, 'Last call:');
await Promise.all([examine(secretary, 'meeting-ballot'), result('Approved')]);
await fits(projector, 'meeting-outcome', WALL, '.projector');

// Everybody votes, so the last call begins by itself.
await follow(chair, 'Put it again');
await examine(chair, 'meeting-copy');
await press(chair, 'Put it to the meeting');
await chair.waitForURL(address);
await open('Raise the fee to 50');
await secretary.goto(address);
await secretary.getByRole('link', { name: 'Vote', exact: true }).waitFor();
await fits(secretary, 'meeting-phone', PHONE, '#call a');
await follow(secretary, 'Vote');
await field(secretary, 'For').waitFor();
await fits(secretary, 'meeting-motion-ballot', PHONE, '[data-ballot] [type=submit]');
await secretary.goto(address);
await Promise.all([chair, secretary, holder].map((page) => voteOn(page, 'For')));
await voteAll(OTHERS, (await lastVote()).proposal_id, 'for');
await result('Approved');

await follow(chair, 'The treasurer');
await follow(chair, 'Put it again');
await field(chair, 'New candidates, one on each line').fill('Elm');
await examine(chair, 'meeting-candidates');
await press(chair, 'Check it');
await press(chair, 'Put it to the meeting');
await chair.waitForURL(address);
await open('The treasurer');
await sees(projector, 'Willow');
await fits(projector, 'meeting-election', WALL, '.projector');
const election = (await lastVote()).proposal_id;
await Promise.all([chair, secretary, holder].map((page) => voteOn(page, 'Elm')));
await Promise.all([voteAll(range(4, 8), election, 'Oak'), voteAll(range(9, 12), election, 'Elm')]);
await result('Elm wins');
await fits(projector, 'meeting-elected', WALL, '.projector');
await act(14, 'give-proxy');

// The deputy submits an election from a file, and the same file again without a candidate.
const { ends_at: deadline } = await (await chair.request.get(`${site}/read/meetings/${meeting}`)).json();
async function fromFile(options, links) {
  const metadata = { aegis: { meeting, ...links } };
  const texts = { title: 'The auditor', description: '', type: 'decision', content: {} };
  writeFileSync('election.json', JSON.stringify({ ...texts, method: 'plurality', options, voting_deadline: deadline, metadata }));
  return (await member(5).run('propose', '--quiet', '--file', 'election.json')).trim();
}
await fromFile(['oak', 'elm'], { narrows: await fromFile(['oak', 'elm', 'fir']) });
await Promise.all([chair, secretary].map((page) => page.goto(address)));

await chair.getByText('End the meeting', { exact: true }).click();
await press(chair, 'End it now');
await follow(secretary, 'Minutes');
await field(secretary, 'Notes').fill('Elm accepts.');
await press(secretary, 'Save the draft');
await press(secretary, 'Sign the minutes');
await sees(secretary, 'Signed by');
await follow(chair, 'Minutes');
await press(chair, 'Sign the minutes');
await chair.getByText('Signed by').nth(1).waitFor();
const minutes = await chair.locator('main').innerText();
assert.doesNotMatch(minutes, /not final/);
assert.equal(minutes.match(/Gave a proxy to/g).length, 3);
await examine(chair, 'meeting-minutes');
const [download] = await Promise.all([chair.waitForEvent('download'), follow(chair, 'Save the file')]);
await download.saveAs('minutes.json');
const verified = await aegis('verify', '--minutes', 'minutes.json', '--genesis', process.env.AEGIS_GENESIS);
assert.match(verified, /12 members attended, and there were 3 proxies[^]*Raise the fee to 50[^]*Elm accepts\./);
assert.match(verified, /Amendment: Raise the fee to 50[^]*\| The yearly fee is \*\*50[^]*The chair added later: Elm/);
await finish();
