// A year of a housing cooperative. After the operator has invited its secretary, the group runs no command. Where nodes must
// fail, the journey prints a line and waits for one on standard input.

import assert from 'node:assert/strict';
import { createInterface } from 'node:readline';
import { examine, finish, join, openWindow } from './browser.mjs';
import { aegis, createSpace, invite, mailsTo, mailTo, site } from './site.mjs';

const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
async function step(text) {
  console.log(text);
  await lines.next();
}

async function setUpByOperator(name) {
  const space = await createSpace();
  await aegis('registrar', 'mail', space, '--mails-a-day', '200');
  return (await invite(space, name, '--role', 'owner')).link;
}

const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
const follow = (page, name) => page.getByRole('link', { name, exact: true }).first().click();
const sees = (page, text) => page.getByText(text).filter({ visible: true }).first().waitFor();
const textOf = async (page, selector) => (await page.locator(selector).innerText()).replace(/\s+/g, ' ');

/** Every page that the cooperative opens shows names, and no generated id. */
async function look(page, name) {
  const text = await page.locator('body').innerText();
  assert.doesNotMatch(text.replace(/with the hash \w{64}/g, ''), /[0-9a-f]{16}/, name);
  await examine(page, `year-${name}`);
}

/** Fills in the form for a proposal, opens voting, and returns the proposal's address. */
async function propose(page, title, fillIn) {
  await page.goto(site);
  await follow(page, 'Propose something');
  await page.getByLabel('Title').fill(title);
  await fillIn();
  await press(page, 'Check before you open it');
  await press(page, 'Open voting');
  await page.waitForURL(/prop_\d+$/);
  return page.url();
}

async function vote(page, answer, reason) {
  await page.getByRole('radio', { name: answer, exact: true }).check();
  if (reason) {
    await page.getByText('Give a reason').click();
    await page.getByLabel('Your reason').fill(reason);
  }
  await press(page, 'Vote');
  await page.getByRole('heading', { name: 'Your vote' }).waitFor();
}

async function voteFromHome(page, title, answer, reason) {
  await page.goto(site);
  await follow(page, title);
  await vote(page, answer, reason);
}

/** Waits on the page of a vote until the browser has verified its result. */
async function seesProof(page) {
  await page.getByText('Your vote was counted').waitFor();
  await page.getByRole('heading', { name: 'This result is proven' }).waitFor();
}

async function openMember(page, name) {
  await page.goto(site);
  await follow(page, 'Members');
  await follow(page, name);
}

const secretarysLink = await setUpByOperator('Åsa Müller');
const [asa, layla, mei, oleg, stranger] = await Promise.all(Array.from({ length: 5 }, () => openWindow()));

// January. The secretary names the cooperative and uploads its list of members. Three of them join from their mail.
await join(asa, secretarysLink);
await follow(asa, 'Members');
await follow(asa, 'Change the look');
await asa.getByLabel('Title').fill('Maple Court');
await Promise.all([asa.waitForEvent('load'), press(asa, 'Save')]);
await follow(asa, 'Members');
await follow(asa, 'Invite people');
const list = `Members of Maple Court;;;

First name;Last name;E-mail;Flat
ليلى;حداد;layla@example.org;1
美;王;mei@example.org;2
Олег;Орлов;oleg@example.org;3
Kim;Park;kim@example.org;4
`.replaceAll('\n', '\r\n');
await asa.getByLabel('Or a list of members').setInputFiles({ name: 'members.csv', mimeType: 'text/csv', buffer: Buffer.from(list) });
await press(asa, 'Check before you invite');
await sees(asa, 'Олег Орлов');
await look(asa, 'list');
await press(asa, 'Invite');

const [laylasMail, meisMail, olegsMail, kimsMail] = await Promise.all(
  ['layla', 'mei', 'oleg', 'kim'].map((name) => mailTo(`${name}@example.org`, /You are invited/)),
);
await join(layla, laylasMail.links[0]);
await layla.goto(laylasMail.links[1]);
await press(layla, 'Confirm');
await sees(layla, 'layla@example.org');
await join(mei, meisMail.links[0]);
const olegsCode = await join(oleg, olegsMail.links[0]);

// February. Kim has moved out, so the invitation ends.
await asa.reload();
await sees(asa, 'Not joined yet: 1');
await press(asa, 'Revoke');
await asa.getByRole('heading', { name: 'Kim Park' }).waitFor({ state: 'hidden' });
await stranger.goto(kimsMail.links[0]);
await press(stranger, 'Join');
await sees(stranger, /revoked/);

// March. The roof is decided while nodes fail.
const roof = await propose(asa, 'A new roof', () => asa.getByLabel('Text', { exact: true }).fill('The offer is **18,000 €**.'));
await stranger.goto(roof);
await stranger.getByRole('heading', { name: 'There is nothing here that you can see' }).waitFor();
const announcement = await mailTo('layla@example.org', /\[Maple Court\] Vote: A new roof/);
await layla.goto(announcement.links[0]);
let isHeld = false;
await layla.route('**/api/v1/consensus/votes', async (route) => {
  if (!isHeld) {
    isHeld = true;
    await step('a vote is on its way');
  }
  await route.continue();
});
await vote(layla, 'For', 'السقف يسرب الماء.');
await sees(asa, '1 of 4 have voted');
await step('others have seen the vote');
await voteFromHome(mei, 'A new roof', 'Against', '太贵了。');
await look(mei, 'open-vote');
await voteFromHome(oleg, 'A new roof', 'For');
await vote(asa, 'For');
await seesProof(layla);
assert.match(await textOf(layla, '#outcome'), /^Approved 3 of 4/);
assert.match(await textOf(layla, '#voters'), /王.* Against 太贵了。/);
await look(layla, 'result');

// April. Mei appeals, and the secretary lets the decision stand.
await mei.goto(roof);
await follow(mei, 'Appeal against this decision');
await mei.getByLabel('Your grounds').fill('There was only one offer.');
await press(mei, 'Appeal');
await sees(mei, 'Approved, under appeal');
await asa.goto(site);
await asa.locator('section', { hasText: 'Appeals for you to decide' }).getByRole('link').click();
await asa.getByLabel('The decision stands').check();
await asa.getByLabel('Your reason').fill('Nobody else has answered.');
await press(asa, 'Decide');
await sees(asa, /Åsa Müller.* has reviewed the appeal/);
await mailTo('layla@example.org', /Result: A new roof[^]*Approved/);

// June. Oleg's phone is gone, and his recovery code lets him in on another. He lets Layla vote for him.
await oleg.context().close();
const newPhone = await openWindow();
await newPhone.goto(`${site}/recover`);
await newPhone.getByLabel('Recovery code').fill(olegsCode);
await press(newPhone, 'Use this code');
await newPhone.waitForURL(`${site}/`);
await follow(newPhone, 'Members');
await follow(newPhone, 'Let somebody vote for you');
await newPhone.getByLabel('ليلى حداد').check();
await press(newPhone, 'Continue');
await press(newPhone, 'Let them vote for me');
await sees(newPhone, 'votes for you on everything');
await look(newPhone, 'members');

// August. All nodes are lost, and are restored from a backup. Nobody has to do anything.
await step('the summer break');

// September. The chair is elected with hidden answers.
await propose(mei, 'Who chairs the board?', async () => {
  await mei.getByLabel('Choose one option').check();
  await mei.getByLabel('Options', { exact: true }).fill('Åsa Müller\nليلى حداد');
  await mei.getByText('More settings').click();
  await mei.getByLabel('Who sees the answers?').selectOption('Hidden until voting ends');
});
await mailTo('layla@example.org', /Vote: Who chairs the board/);
await vote(mei, 'ليلى حداد', 'She listens.');
await voteFromHome(asa, 'Who chairs the board?', 'Åsa Müller');
assert.doesNotMatch(await asa.content(), /She listens/);
await voteFromHome(layla, 'Who chairs the board?', 'ليلى حداد');
await voteFromHome(newPhone, 'Who chairs the board?', 'ليلى حداد');
await seesProof(asa);
assert.match(await textOf(asa, '#outcome'), /ليلى حداد wins/);
await sees(asa, 'She listens.');

// October. The secretary asks for a key in Layla's name and opens its link herself. Layla is warned, and refuses it.
await openMember(asa, 'ليلى حداد');
await follow(asa, 'Help with a lost device');
await press(asa, 'Create a replacement link');
const message = asa.locator('pre', { hasText: 'https:' });
await stranger.goto((await message.textContent()).match(/https:\S+/)[0]);
await press(stranger, 'Join');
await sees(stranger, 'Your key has to wait');
const warning = await mailTo('layla@example.org', /asked for a new key in your name/);
await layla.goto(warning.links[0]);
await sees(layla, /Åsa Müller.* asked/);
await look(layla, 'key-request');
await layla.getByRole('button', { name: 'Refuse' }).first().click();
await layla.getByRole('button', { name: 'Refuse' }).first().waitFor({ state: 'hidden' });
await stranger.reload();
await sees(stranger, /refused|revoked/);

// December. Oleg leaves, and the secretary prints the minutes.
await openMember(asa, 'Олег Орлов');
await follow(asa, 'Remove this member');
await press(asa, 'Remove');
await sees(asa, 'former member');
await follow(asa, 'Decisions');
await follow(asa, 'Minutes');
assert.match(await textOf(asa, 'main'), /Minutes of Maple Court.*A new roof.*18,000 €.*Approved.*Who chairs the board\?.*ليلى حداد wins/);
await look(asa, 'minutes');

// Nobody has confirmed these addresses.
for (const name of ['mei', 'oleg', 'kim']) assert.equal(mailsTo(`${name}@example.org`).length, 1, name);

await step('the year is over');
await asa.goto(`${site}/cluster`);
await sees(asa, 'Nothing can be decided now');
await asa.goto(`${site}/drafts`);
await asa.getByLabel('Title of a new draft').fill('Next year');
await press(asa, 'Start a draft');
await asa.getByLabel('Text', { exact: true }).fill('We need more nodes.');
await sees(asa, /Saved on (one server|several servers)/);
await finish();
