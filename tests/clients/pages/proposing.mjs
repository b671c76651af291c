// A member proposes with every kind of setting, loses nothing on the way, cancels and copies. Another member appeals
// against a decision, and the owner decides.

import assert from 'node:assert';
import { examine, finish } from './browser.mjs';
import { addMember, aegis, createSpace, site } from './site.mjs';

const space = await createSpace();
const [ann, omar, yuki] = await Promise.all([
  addMember(space, 'Ann Müller', { timezoneId: 'Europe/Berlin' }),
  addMember(space, 'عمر حداد'),
  addMember(space, '山田 雪', { role: 'owner' }),
]);
const { page } = ann;
const press = (name, on = page) => on.getByRole('button', { name, exact: true }).click();
const check = () => press('Check before you open it');
const field = (label) => page.getByLabel(label, { exact: true });
async function checked() {
  await page.getByText('nobody can change it').waitFor();
  // The page's script changes the history while it loads, which could cancel a step back.
  await page.waitForLoadState();
}
const signed = async (name) => {
  await press(name);
  await page.waitForURL(/\/prop_\d+$/);
  const id = new URL(page.url()).pathname.slice(1);
  return { id, ...JSON.parse(await aegis('proposals', 'show', id, '--output', 'json')) };
};

// Summer time begins on the last Sunday of March, and ends on the last Sunday of October.
const lastSunday = (year, month) => new Date(Date.UTC(year, month, 31 - new Date(Date.UTC(year, month, 31)).getUTCDay()));
const year = new Date().getUTCFullYear();
const change = [lastSunday(year, 2), lastSunday(year, 9), lastSunday(year + 1, 2)].find((day) => day - Date.now() > 3 * 86_400_000);
const [saturday, sunday] = [change - 86_400_000, change].map((day) => new Date(day).toISOString().slice(0, 10));
const [opensUtc, closesUtc] = change.getUTCMonth() === 2 ? [19, 18] : [18, 19];

const TEXT = `## The plan

We have **4,000 €** for the yard. See [the offers](https://example.org/offers "not binding").

- Trees give shade
- The roof leaks

3. First this
7. Then that

> <b hidden>Not</b> free

نحتاج إلى سقف جديد.`;

await page.goto(`${site}/propose`);
await examine(page, 'propose');
await field('Title').fill('The **yard**');
await field('Text').fill(TEXT);
await field('Share a budget between options').check();
await field('Options').fill('Trees 1 500\nRoof 3000 €\nBench 12.50');
await field('Budget').fill('4,000');
await field('How long can people vote?').selectOption('Until a time that I choose');
await field('Voting ends').fill(`${sunday}T20:00`);
await page.getByText('Let only some members decide').click();
await field(ann.name).check();
await field('Search by name').fill('عمر');
await field(yuki.name).waitFor({ state: 'detached' });
await field(omar.name).check();
await page.getByText('More settings').click();
await field('When does voting open?').selectOption('At a time that I choose');
await field('Voting opens').fill(`${saturday}T20:00`);
await field('Who sees the answers?').selectOption('Hidden until voting ends');
await field('How many must vote?').fill('75 %');
await check();
await page.getByRole('link', { name: 'Line 3 of the options, “Bench 12.50”' }).click();
assert(await field('Options').evaluate((options) => options === document.activeElement));
await examine(page, 'propose-error');
await field('Options').fill('Trees 1 500\nRoof 3000 €');

// Neither an expired read pass nor Back loses anything.
await page.context().clearCookies();
await check();
await page.getByText('This page has kept your unsent entries.').filter({ visible: true }).waitFor();
await check();
await checked();
await page.goBack();
await page.waitForFunction((text) => document.querySelector('#text')?.value === text, TEXT);
assert(await field(omar.name).isChecked());
assert.equal(await field('Voting ends').inputValue(), `${sunday}T20:00`);
await check();
await checked();
await examine(page, 'check');

assert.equal(await page.locator('h1').innerText(), 'The **yard**');
const description = page.locator('.prose');
assert.equal(await description.getByRole('heading').innerText(), 'The plan');
assert.equal(await description.getByRole('link').innerText(), 'https://example.org/offers');
assert.match(await description.innerText(), /"not binding"[^]*<b hidden>Not<\/b> free/);
assert(await description.locator('p').last().evaluate((paragraph) => paragraph.matches(':dir(rtl)')));
const settings = await page.locator('#settings').innerText();
for (const shown of ['4\u202f000 €', ann.name, omar.name, 'Saturday', 'Sunday', 'Hidden until voting ends', '75 %']) {
  assert(settings.includes(shown), `${shown} is not in ${settings}`);
}

// The page shows something else than what would be signed.
for (const selector of ['.prose strong', '[data-setting$=results]', '[data-setting="cost/option-02"]']) {
  const element = page.locator(selector);
  const shown = await element.textContent();
  await element.evaluate((changed) => { changed.textContent = '400'; });
  await press('Schedule voting');
  await page.getByText('does not show what you would sign').waitFor();
  await element.evaluate((changed, text) => {
    changed.textContent = text;
    document.querySelector('[data-state=different]').hidden = true;
  }, shown);
}
const yard = await signed('Schedule voting');
assert.equal(yard.description, TEXT);
assert.equal(Date.parse(yard.opens_at), Date.parse(`${saturday}T${opensUtc}:00Z`));
assert.equal(Date.parse(yard.voting_deadline), Date.parse(`${sunday}T${closesUtc}:00Z`));
assert.deepEqual(yard.electorate, [ann.id, omar.id].sort());
assert.deepEqual(yard.options, [{ cost: 1500, id: 'option-01' }, { cost: 3000, id: 'option-02' }]);

// Only the author and the owner can cancel. A copy has the same texts and settings.
await omar.page.goto(`${site}/${yard.id}/cancel`);
await omar.page.getByText('You cannot do this now').waitFor();
await page.getByRole('link', { name: 'Cancel this proposal' }).click();
await examine(page, 'cancel');
await press('Cancel and propose a copy');
await page.getByText(`This is a copy of ${yard.id}`).waitFor();
await check();
await checked();
assert.equal(await page.locator('#settings').innerText(), settings);
assert.equal(JSON.parse(await aegis('proposals', 'show', yard.id, '--output', 'json')).status, 'cancelled');

// A weekly vote keeps its time of day in the author's zone. A page that has other offsets than this zone is not signed.
const repeating = await page.context().newPage();
await repeating.goto(`${site}/propose`);
await repeating.getByLabel('Title').fill('Shifts');
await repeating.getByText('More settings').click();
await repeating.getByLabel('When does voting open?').selectOption('At a time that I choose');
await repeating.getByLabel('Voting opens', { exact: true }).fill(`${saturday}T20:00`);
await repeating.getByLabel('Repeat every').fill('1');
await repeating.getByLabel('Unit').selectOption('weeks');
await repeating.getByLabel('Number of votes in all').fill('3');
await press('Check before you open it', repeating);
await repeating.getByText('It follows the clocks in').waitFor();
const replaceInDocument = (...pair) => repeating.locator('button[name=document]').evaluate((signing, [before, after]) => {
  signing.value = signing.value.replace(before, after);
}, pair);
await replaceInDocument('"offset_minutes":60', '"offset_minutes":61');
await press('Schedule voting', repeating);
await repeating.getByText('does not show what you would sign').waitFor();
await replaceInDocument('"offset_minutes":61', '"offset_minutes":60');
await press('Schedule voting', repeating);
await repeating.getByText('This is vote 1 of 3, weekly in Europe/Berlin time').waitFor();
await aegis('proposals', 'open', new URL(repeating.url()).pathname.slice(1));
await repeating.reload();
const [second] = /prop_\d+(?= follows)/.exec(await repeating.locator('main').innerText());
const { opens_at: secondOpens } = JSON.parse(await aegis('proposals', 'show', second, '--output', 'json'));
assert.equal(Date.parse(secondOpens), Date.parse(`${saturday}T${closesUtc}:00Z`) + 7 * 86_400_000);
assert.match(await aegis('proposals', 'show', second), /vote 2 of 3, weekly in Europe\/Berlin time, since prop_\d+; cancelling it/);
await repeating.close();

// The cluster refuses a proposal that has passed the check. The author tries again, and publishes a draft.
await press('Change it');
await field('For or against').check();
await field('When does voting open?').selectOption('When I open it');
assert(!await field('How many rounds at most?').isVisible());
const refusal = { status: 409, code: 'policy_violation', detail: 'you have too many open proposals' };
// Chromium can miss a route that is added during a navigation.
await page.route('**/consensus/proposals', (route) => route.fulfill({ status: 409, json: refusal }), { times: 1 });
await check();
await press('Publish it without opening');
await page.getByText('This was not accepted').waitFor();
await press('Change it');
await check();
const { id } = await signed('Publish it without opening');
await page.getByRole('link', { name: 'Open voting' }).click();
await press('Open voting');
await page.waitForURL(`${site}/${id}`);

// A browser that translates changes all text that is not marked.
await omar.page.goto(`${site}/${id}`);
for (const voter of [page, omar.page]) {
  await voter.getByLabel('For', { exact: true }).check();
  const vote = await voter.getByRole('button', { name: 'Vote', exact: true }).elementHandle();
  await voter.evaluate(() => {
    const texts = document.createTreeWalker(document.querySelector('main'), NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      if (texts.currentNode.parentElement.translate) texts.currentNode.data = texts.currentNode.data.replace(/\w+/g, 'mot');
    }
  });
  await vote.click();
  await voter.getByRole('heading', { name: 'Your vote' }).waitFor();
}

await omar.page.getByRole('link', { name: 'Appeal against this decision' }).click();
await omar.page.getByLabel('Your grounds').fill('The offers <b>were</b> not sent.');
await omar.page.reload();
await examine(omar.page, 'appeal');
await press('Appeal', omar.page);
await omar.page.getByText('Approved, under appeal').waitFor();
assert.match(await omar.page.locator('#appeal').innerText(), /عمر حداد has appealed\s+The offers <b>were<\/b> not sent\.\s+Reviewers decide until/);
await examine(omar.page, 'under-appeal');

await yuki.page.goto(site);
await examine(yuki.page, 'home-of-reviewer');
await yuki.page.locator('section', { hasText: 'Appeals for you to decide' }).getByRole('link').click();
await yuki.page.getByLabel('The members vote again').check();
await yuki.page.getByLabel('Your reason').fill('They are sent now.');
await examine(yuki.page, 'review');
await press('Decide', yuki.page);
await yuki.page.waitForURL(`${site}/${id}`);
await page.goto(`${site}/${id}`);
assert.match(await page.locator('#appeal').innerText(), /山田 雪 has reviewed the appeal: the members vote a second time[^]*They are sent now/);
await page.getByRole('button', { name: 'Vote', exact: true }).waitFor();
await finish();
