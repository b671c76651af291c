// Members enter and confirm their addresses, hear about votes, and unsubscribe.

import assert from 'node:assert';
import { examine, finish, join, openWindow } from './browser.mjs';
import { addAgent, addMember, aegis, createSpace, mailsTo, mailTo, site } from './site.mjs';

const space = await createSpace();
const [{ page: asa, id: asasId }, ben, mei, mailApp] = await Promise.all([
  addMember(space, 'Åsa Berg', { role: 'owner', permissions: ['clipboard-read', 'clipboard-write'] }),
  addAgent(space, 'Ben'), openWindow(), openWindow(),
]);
const [asasAddress, meisAddress, kimsAddress] = ['asa', 'mei', 'kim'].map((name) => `${name}@${space}.example.org`);
const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
const sees = (page, text) => page.getByText(text).filter({ visible: true }).first().waitFor();
const setLimit = (mails) => aegis('registrar', 'mail', space, '--mails-a-day', String(mails));
const propose = (title, ...options) => ben.run('propose', '--quiet', '--open', '--title', title, ...options);
async function enter(page, address) {
  await page.getByLabel('Mail address').fill(address);
  await press(page, 'Send a confirmation');
}

// Without mail, an open vote offers a message to copy.
await asa.getByRole('link', { name: 'Mail', exact: true }).click();
await sees(asa, 'Mail is not turned on');
const benches = await propose('Benches <b>');
await asa.goto(`${site}/${benches}`);
await asa.getByText('Tell the others').click();
await sees(asa, `${site}/${benches}`);
await press(asa, 'Copy the message');
await sees(asa, 'Copied.');
const message = await asa.evaluate(() => navigator.clipboard.readText());
assert.match(message, new RegExp(`^Please vote by .*\\d.*:\nBenches <b>\n${site}/${benches}$`));
await examine(asa, 'mail-message');

// An address is confirmed in the browser of a mail program, which has no key.
await setLimit(1);
await asa.goto(site);
await asa.getByRole('link', { name: 'Enter your address' }).click();
await enter(asa, 'asa@localhost');
await sees(asa, 'this is not a mail address');
assert.equal(await asa.getByLabel('Mail address').inputValue(), 'asa@localhost');
await enter(asa, asasAddress);
await sees(asa, 'Look into your mailbox');
await examine(asa, 'mail-pending');
const [confirmation] = (await mailTo(asasAddress, /Confirm your mail address/)).links;
await mailApp.goto(confirmation.slice(0, -1));
await sees(mailApp, 'This link is incomplete');
await mailApp.goto(confirmation);
await press(mailApp, 'Confirm');
await sees(mailApp, `You get mail at ${asasAddress}`);

// The day's only mail is used up: one invitation waits, and the other is refused.
await asa.goto(`${site}/invite`);
await asa.getByLabel('Names').fill(`李梅 Buy pills, ${meisAddress}\nKim, ${kimsAddress}`);
await press(asa, 'Check before you invite');
await press(asa, 'Invite');
await sees(asa, /mails are used up/);
assert.deepEqual(mailsTo(meisAddress), []);
await setLimit(50);
const invitation = await mailTo(meisAddress, /You are invited/);
assert.doesNotMatch(invitation.subject + invitation.text, new RegExp(`李梅|pills|Åsa|${space}`));

// The invitation was this address's one mail, and its second link needs the member's key.
await join(mei, invitation.links[0]);
await mailApp.goto(invitation.links[1]);
await press(mailApp, 'Confirm');
await sees(mailApp, 'open this link in the browser in which you have joined');
await asa.goto(invitation.links[1]);
await sees(asa, 'This link was sent for somebody else');
await mei.goto(`${site}/mail`);
await enter(mei, meisAddress);
await sees(mei, 'Use the mail that you already have');
await examine(mei, 'mail-blocked');
await mei.goto(invitation.links[1]);
await sees(mei, 'Is this your address?');
await examine(mei, 'mail-link');
await press(mei, 'Confirm');
await sees(mei, `You get mail at ${meisAddress}`);
await examine(mei, 'mail-confirmed');

// Only electors hear that a vote is open. Everybody gets the result, which tells no answer. Titles stay text.
await aegis('space', 'look', space, '--title', 'Süd =?utf-8?q?=0A?=');
const title = 'Крыша, Bcc: <eve@example.org>';
const roof = await propose(title, '--description', 'It leaks.', '--hide-results', '--electorate', `${ben.id},${asasId}`);
const opened = await mailTo(asasAddress, /A vote is open[^]*Крыша/);
assert.equal(opened.subject, `[Süd =?utf-8?q?=0A?=] Vote: ${title}`);
await ben.run('vote', roof, 'for', '--reason', 'It drips.');
await asa.goto(opened.links[0]);
await asa.getByLabel('For', { exact: true }).check();
await press(asa, 'Vote');
const [result, asasResult] = await Promise.all([meisAddress, asasAddress].map((to) => mailTo(to, /Result: Крыша/)));
const [page, unsubscribe] = result.links;
assert.equal(result.text.trim(), [
  'A vote has ended in Süd =?utf-8?q?=0A?=:', '', `    ${title}`, '', 'Approved.', `See the count and the proof: ${page}`, '',
  '-- ', `Unsubscribe: ${unsubscribe}`,
].join('\n'));

// A mail provider unsubscribes with one request (RFC 8058). Its header must be neither encoded nor split.
assert.match(result.raw, new RegExp(`^List-Unsubscribe:\\s+<${unsubscribe}>\nList-Unsubscribe-Post: List-Unsubscribe=One-Click$`, 'm'));
const clicked = await mailApp.request.post(unsubscribe, { multipart: { 'List-Unsubscribe': 'One-Click' }, maxRedirects: 0 });
assert.equal(clicked.status(), 200);
await mei.reload();
await enter(mei, meisAddress);
await sees(mei, 'Use the mail that you already have');
assert(await mei.getByText('Your address is confirmed').isHidden());

// Opening the link changes nothing, and the address can return after it has unsubscribed.
await mailApp.goto(asasResult.links[1]);
await examine(mailApp, 'mail-unsubscribe');
await aegis('erasure', 'erase-texts', asasId);
await mailTo(asasAddress, /your address will be erased/);
await press(mailApp, 'Unsubscribe');
await sees(mailApp, 'You are unsubscribed');
await examine(mailApp, 'mail-unsubscribed');
await press(mailApp, 'Allow mail again');
await asa.goto(await mailApp.getByRole('link', { name: 'enter your address' }).getAttribute('href'));
await enter(asa, asasAddress);
await sees(asa, 'Look into your mailbox');
await press(asa, 'Delete my address');
await sees(asa, 'Your address is deleted');

assert.deepEqual(mailsTo(meisAddress).map(({ subject }) => subject), [invitation.subject, result.subject]);
assert.deepEqual(mailsTo(kimsAddress), []);
await finish();
