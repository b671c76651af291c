// Every form keeps its entries through a lost network, Back and a reload. No form signs something else than it shows, or
// replaces something that its reader has not seen.

import assert from 'node:assert/strict';
import { examine, finish } from './browser.mjs';
import { ben, cem, dora, draft, eventually, json, lacks, olga, open, over, PAGES, press, read, running, sees, visit } from './everything.mjs';
import { aegis, site } from './site.mjs';

// These forms hold a secret, save themselves, or only choose what another page shows.
const UNKEPT = ['draft', 'join', 'member', 'minutes'];
const FIELDS = 'form:not([data-unkept]) :is(input, textarea, select):not([type=hidden], [type=file], [type=search], [type=color], [readonly])';
const { page } = olga;

const entries = () => page.locator(FIELDS).evaluateAll((fields) => fields.map((field) => (/radio|checkbox/.test(field.type) ? field.checked : field.value)));
const fillIn = () => page.locator(FIELDS).evaluateAll((fields) => fields.forEach((field, place) => {
  const samples = { 'datetime-local': '2031-02-03T04:05', range: '25', number: '1', 'select-one': [...field.options ?? []].at(-1)?.value };
  Object.assign(field, /radio|checkbox/.test(field.type) ? { checked: !field.checked } : { value: samples[field.type] ?? `Entry ${place}` });
  field.dispatchEvent(new Event('input', { bubbles: true }));
}));

for (const [template, ways] of Object.entries(PAGES)) {
  for (const way of ways) {
    await visit(page, template, way);
    assert.equal(await page.locator('form[data-unkept]').count() > 0, UNKEPT.includes(template), template);
    if (!await page.locator(FIELDS).count()) continue;
    await fillIn();
    const typed = await entries();
    await page.context().setOffline(true);
    await page.goto(`${site}/parameters`).catch(() => page.waitForURL(/^chrome-error/));
    await page.context().setOffline(false);
    for (const move of ['goBack', 'reload']) {
      await page[move]();
      assert.deepEqual(await entries(), typed, `${template}, ${move}`);
    }
    if (template === 'appeal') await examine(page, 'entries-kept');
    await Promise.all([page.waitForEvent('load'), page.locator('[data-notice=typed] button').click()]);
    assert.notDeepEqual(await entries(), typed, `${template}, discarded`);
  }
}

// A ballot that waits cannot be changed in passing.
await page.goto(`${site}/${open}`);
await page.getByLabel('For', { exact: true }).check();
await page.context().setOffline(true);
await press(page, 'Vote');
await sees(page, 'Not sent yet.');
assert(await page.getByLabel('Against', { exact: true }).isDisabled());
await press(page, 'Choose again');
await sees(page, 'Your first answer may have arrived.');
await page.getByLabel('Against', { exact: true }).check();
await page.getByText('Give a reason').click();
await page.getByLabel('Your reason').fill('Too late');
await page.context().setOffline(false);
await examine(page, 'ballot-withdrawn');
await press(page, 'Vote');
await sees(page, 'Your vote is recorded');
assert.deepEqual((await read(`/proposals/${open}/votes`)).votes.map(({ vote }) => vote), ['against']);
await page.getByText('Change your vote').click();
assert(await page.getByLabel('Against', { exact: true }).isChecked());
assert.equal(await page.getByLabel('Your reason').inputValue(), 'Too late');

// A short vote needs two of the four members as supporters, even if the quorum of two is reached.
await page.goto(`${site}/propose`);
await page.getByLabel('Title').fill('Quick');
await page.locator('#period').selectOption('until');
await page.locator('#closes').fill(await page.evaluate(() => new Date(Date.now() + 3_600_000).toLocaleString('sv').slice(0, 16).replace(' ', 'T')));
await page.getByRole('button', { name: 'Check' }).click();
await sees(page, 'Voting is short, so it also needs 2 supporters');
await examine(page, 'check-short');
await press(page, 'Open voting');
await page.waitForURL(/\/prop_/);
await Promise.all([[cem, 'for'], [dora, 'abstain']].map(([voter, answer]) => voter.run('vote', page.url().split('/').pop(), answer)));
await sees(page, 'it can still fail with fewer supporters than 2');

// A draft that changes after the check is checked again.
await page.goto(`${site}${draft}/editors`);
await page.locator(`[value="${cem.id}"]`).check();
await page.locator('form button[type=submit]').click();
await page.getByRole('link', { name: 'Go on to submit it' }).click();
await page.getByRole('button', { name: 'Check' }).click();
const id = draft.split('/').pop();
for (const [change, shown] of [[['edit', id, '--field', 'title', '--old', 'Playground', '--new', 'Sandpit'], 'Sandpit'], [['set', id, '--period', '3d'], '3 days']]) {
  await sees(page, 'Check your proposal');
  await cem.run('draft', ...change);
  await press(page, 'Open voting');
  await sees(page, 'The draft has changed. Check it again.');
  await press(page, 'Check it');
  if (change[0] === 'set') await page.getByRole('button', { name: 'Check before' }).click();
  await page.locator('h1, #settings').getByText(shown).waitFor();
}
await press(page, 'Open voting');
await page.waitForURL(/\/prop_/);

// Both pages follow a proxy, and nobody withdraws one by choosing nobody.
await ben.page.goto(`${site}/meetings/${running}`);
await page.goto(`${site}/meetings/${running}/proxy`);
await page.locator(`[value="${ben.id}"]`).check();
await press(page, 'Give the proxy');
await press(ben.page, 'Accept the proxy');
await sees(page, 'Ben votes for you unless');
await lacks(ben.page, 'Give a proxy');
await page.goto(`${site}/meetings/${running}/proxy`);
await press(page, 'Give the proxy');
await sees(page, 'Choose somebody.');
assert.equal((await read(`/meetings/${running}/attendance?agent=${olga.id}`)).attendees[0].holder, ben.id);

// The chair's save does not wipe the secretary's notes and signature.
for (const [officer, notes] of [[olga, 'By the chair'], [ben, 'By the secretary']]) {
  await officer.page.goto(`${site}/meetings/${over}/minutes`);
  await officer.page.locator('#notes').fill(notes);
}
await ben.page.locator('#save-minutes button').click();
await press(ben.page, 'Sign the minutes');
await sees(ben.page, /Signed by Ben/);
await page.locator('#save-minutes button').click();
await page.getByRole('link', { name: 'Check it again.' }).click();
await page.locator('#rescued').getByText('By the chair').waitFor();
assert.equal(await page.locator('#notes').inputValue(), 'By the secretary');
assert.deepEqual((await read(`/meetings/${over}`)).minutes.signers, [ben.id]);
await examine(page, 'minutes-changed');

// An owner sees what ends with a member, takes over the draft, and ends the meeting.
const orphan = await json(cem, 'draft', 'create', '--title', 'Orphan');
await eventually(async () => {
  await page.goto(`${site}/members/${cem.id}/remove`);
  assert.match(await page.locator('main').innerText(), /An office in the meeting Running[^]*submit the draft Orphan/);
});
await examine(page, 'removal-dependents');
await Promise.all([cem, ben].map((member) => aegis('space', 'role', member.id, 'reader')));
await page.goto(`${site}/drafts/${orphan.id}`);
await press(page, 'Take over the draft');
await sees(page, 'Go on to submit it');
await page.goto(`${site}/meetings/${running}`);
await sees(page, 'Ben can no longer vote for you.');
await page.getByText('End the meeting', { exact: true }).click();
await page.locator('details[open] form').getByRole('button').click();
await sees(page, 'This meeting is over');
await finish();
