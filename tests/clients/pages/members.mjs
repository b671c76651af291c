// An owner invites people and looks after them, and a member lets another vote for her. Nobody uses a terminal.

import assert from 'node:assert';
import { readFileSync } from 'node:fs';
import { examine, finish, join, openWindow } from './browser.mjs';
import { addMember, createSpace, site } from './site.mjs';

const space = await createSpace();
const { page: owner } = await addMember(space, 'Åsa Berg', { role: 'owner' });
const button = (within, name) => within.getByRole('button', { name, exact: true });
const shown = (page, text) => page.getByText(text).filter({ visible: true }).first().waitFor();
const invitation = (name) => owner.getByRole('listitem').filter({ has: owner.getByRole('heading', { name }) });
const linkIn = async (part) => (await part.locator('pre').textContent()).match(/https:\S+/)[0];
const upload = async (text) => {
  await owner.getByLabel('Or a list of members').setInputFiles({ name: 'members.csv', mimeType: 'text/csv', buffer: Buffer.from(text) });
  await button(owner, 'Check before you invite').click();
};

// A list with a doubtful line invites nobody.
await owner.goto(`${site}/members`);
assert.match(await owner.locator('header').innerText(), /Åsa Berg\s+Your keys/);
await owner.getByRole('link', { name: 'Invite people' }).click();
const list = 'First name;Last name;Flat\nAnn;Lee;1\nليلى;حداد;2\n<b>Kim;Park;3\n';
await upload(`${list};;4\n`);
await shown(owner, /Line 5/);
assert(!await button(owner, 'Invite').isVisible());
await examine(owner, 'invite-problems');
await button(owner, 'Back').click();
await upload(readFileSync(new URL('../../data/members.xlsx', import.meta.url)));
await shown(owner, 'Jürgen Müller');
await shown(owner, 'hidden or filtered rows');
await examine(owner, 'invite-workbook');
await button(owner, 'Back').click();

// A list in an older encoding is read once the owner has chosen that encoding.
const older = Buffer.from('Name\nHélène Roy\n', 'latin1');
await upload(older);
await shown(owner, /line 2: the text is not valid UTF-8; choose its encoding/i);
await owner.getByLabel('Encoding of a CSV file').selectOption('windows-1252');
await upload(older);
await owner.getByRole('rowheader', { name: 'Hélène Roy' }).waitFor();
await button(owner, 'Back').click();
await owner.getByLabel('Encoding of a CSV file').selectOption('UTF-8');

await upload('Name;Weight\nAnn Lee;3\n');
await shown(owner, 'Votes here do not use weights');
await button(owner, 'Back').click();
await upload(list);
await button(owner, 'Invite').click();
await shown(owner, 'Not joined yet: 3');
const [download] = await Promise.all([owner.waitForEvent('download'), owner.getByRole('link', { name: 'Download' }).click()]);
const annsLink = await linkIn(invitation('Ann Lee'));
const table = readFileSync(await download.path(), 'utf8');
assert(table.startsWith('\uFEFFname,id,link') && table.includes(annsLink), table);
await examine(owner, 'invited');

const [ann, namesake] = await Promise.all([openWindow(), openWindow()]);
await join(ann, annsLink);

await owner.getByLabel('Names').fill('\nBo Ek\n\nbo@example.org');
await button(owner, 'Check before you invite').click();
await shown(owner, /^Line 4/);
await button(owner, 'Back').click();

await owner.getByLabel('Names').fill('Bo Ek (bo@example.org)');
await button(owner, 'Check before you invite').click();
await shown(owner, /^bo@example\.org$/);
await button(owner, 'Back').click();

// A name that is known needs a second answer.
await owner.getByLabel('Names').fill('ann  lee');
await button(owner, 'Check before you invite').click();
await shown(owner, 'Is a member already');
await button(owner, 'These are other people with the same names').click();
await button(owner, 'Invite').click();
await join(namesake, await linkIn(invitation(/^ann\s+lee$/)));

const revoked = await linkIn(invitation('<b>Kim Park'));
await button(invitation('<b>Kim Park'), 'Revoke').click();
await shown(owner, 'Not joined yet: 1');
const replaced = await linkIn(invitation('ليلى حداد'));
await button(invitation('ليلى حداد'), 'New link').click();
await invitation('ليلى حداد').filter({ hasNotText: replaced }).waitFor();
assert.notEqual(await linkIn(invitation('ليلى حداد')), revoked);
await owner.getByText('Joined: 3').click();
await shown(owner, /^Ann Lee \(\w{4,}\)$/);
assert((await invitation('ليلى حداد').locator('pre').textContent()).includes(`vote in ${space}.`));

// A long list of invitations can be searched.
await upload(['Name', ...Array.from({ length: 60 }, (_, n) => `Zoë ${String.fromCharCode(65 + (n % 26))}${'a'.repeat(1 + n / 26)}`)].join('\n'));
await button(owner, 'Invite').click();
await shown(owner, 'These are the first of 61.');
await owner.getByLabel('Search by name').fill('zoe zaa');
assert.deepEqual(await owner.getByRole('heading', { level: 3 }).allInnerTexts(), ['Zoë Zaa']);
await examine(owner, 'invitations-searched');

// The list is sorted by name, tells the namesakes apart, and has nobody of another space.
await ann.goto(`${site}/members`);
const names = await ann.getByRole('rowheader').allInnerTexts();
assert.deepEqual(names.map((name) => name.toLowerCase().replace(/\s+/g, ' ').replace(/\(\w+\)/, '(…)')), ['ann lee (…)', 'ann lee (…)', 'åsa berg']);
assert.notEqual(names[0].slice(-5), names[1].slice(-5));
assert.equal(await ann.getByRole('link', { name: 'Invite people' }).count(), 0);

await ann.goto(`${site}/search?q=asa`);
await ann.getByRole('link', { name: 'Åsa Berg' }).click();
assert.match(await ann.locator('dl').innerText(), /Owner[^]*Invited by\s+The operator/);
await ann.goto(`${site}/members`);

// A delegation does not reach a vote that is open already.
await owner.goto(`${site}/propose`);
await owner.getByLabel('Title').fill('A new roof');
await owner.getByRole('button', { name: 'Check' }).click();
await owner.getByRole('button', { name: 'Open voting' }).click();
await owner.waitForURL(/\/prop_/);
await ann.getByRole('link', { name: 'Let somebody vote for you' }).click();
await shown(ann, /^2 members$/);
await examine(ann, 'delegate');
await ann.getByLabel('Search by name').fill('asa');
await shown(ann, /^1 member$/);
await ann.getByRole('radio').check();
await button(ann, 'Continue').click();
await shown(ann, 'You must still vote yourself');
await examine(ann, 'delegate-question');
await button(ann, 'Let them vote for me').click();
await shown(ann, 'Åsa Berg votes for you on everything');
await ann.getByRole('link', { name: 'A new roof' }).waitFor();
await examine(ann, 'members');
await owner.goto(`${site}/members`);
await shown(owner, /You also vote for Ann Lee.* on everything/);
await owner.goto(`${site}/delegate?scope=all&to=${await ann.locator('html').getAttribute('data-reader')}`);
await button(owner, 'Let them vote for me').click();
await shown(owner, /accepted: Ann Lee.* has delegated to you; this would be a circle/);
await button(ann, 'End this').click();
await ann.getByText('votes for you on everything').waitFor({ state: 'detached' });

// The owner renames a member, adds her to a group, and is asked before she loses her vote.
const page = `${site}/members/${await namesake.locator('html').getAttribute('data-reader')}`;
await owner.goto(page);
assert.match(await owner.locator('dl').innerText(), /Invited by\s+Åsa Berg/);
assert.doesNotMatch(await owner.locator('main').innerText(), /Reputation/);
assert(await owner.getByRole('radio', { name: /^Member/ }).isChecked());
await owner.getByLabel('Name that others see').fill('李安');
await button(owner, 'Rename').click();
await owner.getByRole('heading', { name: '李安', exact: true }).waitFor();
await owner.getByLabel('Add to a group').fill('garden');
await button(owner, 'Add').click();
await button(owner, 'Remove from garden').waitFor();
await examine(owner, 'member');
await owner.getByRole('radio', { name: /^Reader/ }).check();
await button(owner, 'Change the role').click();
await owner.getByRole('heading', { name: 'Take the vote away from 李安?' }).waitFor();
await examine(owner, 'role-question');
await button(owner, 'Take the vote away').click();
await owner.getByRole('radio', { name: /^Reader/, checked: true }).waitFor();

// Every member sees who has asked for a new key.
await owner.getByRole('link', { name: 'Help with a lost device' }).click();
await button(owner, 'Create a replacement link').click();
await owner.getByText('Show the message').click();
await shown(owner, /Hello 李安.*https:/s);
await examine(owner, 'new-key');
await ann.goto(page);
assert.match(await ann.locator('dl').innerText(), /Åsa Berg asked for one .* It does not work yet/);
assert.equal(await ann.locator('main form').count(), 0);

await owner.goto(page);
await owner.getByRole('link', { name: 'Remove this member' }).click();
await shown(owner, /A new roof: its quorum stays at \d of \d/);
await examine(owner, 'removal-question');
await button(owner, 'Remove').click();
await owner.getByRole('heading', { name: '李安 (former member)' }).waitFor();
await button(owner, 'Erase all texts').click();
await button(owner, 'Keep the texts').click();
await shown(owner, 'An order was withdrawn.');
await ann.goto(`${site}/members`);
assert.deepEqual(await ann.getByRole('rowheader').allInnerTexts(), ['Ann Lee', 'Åsa Berg']);

// A removed member is told so, a member can leave, and the last owner has to name another first.
await namesake.goto(site);
await shown(namesake, 'You are no longer a member');
assert.doesNotMatch(await namesake.locator('main').innerText(), /recovery code/);
for (const member of [owner, ann]) {
  await member.goto(`${site}/members/${await member.locator('html').getAttribute('data-reader')}`);
  await member.getByRole('link', { name: 'Leave the group' }).click();
}
await shown(owner, 'You are the only owner');
await examine(owner, 'last-owner');
await examine(ann, 'leave-question');
await button(ann, 'Leave').click();
await shown(ann, 'You are no longer a member');
await examine(ann, 'left');
await finish();
