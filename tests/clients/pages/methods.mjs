// A member proposes votes of every kind, and answers them. Prints each answer as the page shows it.
//
// usage: node methods.mjs LINK

import assert from 'node:assert';
import { examine, finish, join, openWindow } from './browser.mjs';

const [link] = process.argv.slice(2);
const page = await openWindow();
await join(page, link);
const origin = new URL(page.url()).origin;

const add = async (name) => page.getByRole('button', { name: `Add ${name}` }).click();
// Long words, and text from right to left.
const TITLES = ['W'.repeat(100), 'ماذا نأكل على الفطور؟ Tea or cocoa?', '朝食は何にしますか'.repeat(10)];
const kinds = {
  'For or against': async () => page.getByLabel('Against').check(),
  'Choose one option': async () => page.getByLabel('Tea').check(),
  'Choose several options': async () => { await page.getByLabel('Tea').check(); await page.getByLabel('Müsli <b>').check(); },
  'Rank options': async () => { await add('Cocoa'); await add('Tea'); },
  'Share credits between options': async () => { await page.getByLabel('Tea').fill('9'); await page.getByLabel('Cocoa').fill('4'); },
  'Share a budget between options': async () => page.getByLabel('Cocoa').check(),
};
for (const [number, [kind, answer]] of Object.entries(kinds).entries()) {
  await page.goto(`${origin}/propose`);
  if (number === 0) {
    await page.getByLabel('Title').fill(' ');
    await page.getByRole('button', { name: 'Check' }).click();
    await page.getByText('Enter a title.').waitFor();
  }
  await page.getByLabel('Title').fill(TITLES[number] ?? 'Breakfast <script>alert(1)</script>');
  // A text is not required.
  if (number > 0) await page.getByLabel('Text', { exact: true }).fill(`What shall we have?\nSee https://example.org/?a=1&b="2" ${'and more '.repeat(40)}`);
  await page.getByLabel(kind).check();
  const costs = kind.includes('budget') ? [' 60', ' 30', ' 20'] : ['', '', ''];
  if (kind !== 'For or against') await page.getByLabel('Options', { exact: true }).fill(['Tea', 'Cocoa', 'Müsli <b>'].map((name, place) => name + costs[place]).join('\n'));
  if (kind.includes('budget')) await page.getByLabel('Budget', { exact: true }).fill('90');
  await page.getByText('Let only some members decide').click();
  for (const id of ['demo-voter', 'demo-1']) await page.locator(`[name=who][value=${id}]`).check();
  await page.getByRole('button', { name: 'Check' }).click();
  await page.getByText('nobody can change it').waitFor();
  if (number === 3) await examine(page, 'check-ranking');
  await page.getByRole('button', { name: 'Open voting' }).click();
  await page.waitForURL(/\/prop_/);
  await answer();
  await examine(page, `ballot-${number}`);
  await page.getByRole('button', { name: 'Vote', exact: true }).click();
  const recorded = page.locator('#recorded');
  await recorded.waitFor();
  console.log(`${kind}: ${await recorded.locator('p').first().innerText()}`);
}

// A secret vote can open once the committee has made a key for it.
const committee = async () => (await page.request.get(`${origin}/api/v1/consensus/committee`)).json();
while (!(await committee()).joint_keys.ready);
await page.goto(`${origin}/propose`);
await page.getByLabel('Title').fill('A new treasurer');
await page.getByText('More settings').click();
await page.getByLabel('Who sees the answers?').selectOption('Secret');
await page.getByRole('button', { name: 'Check' }).click();
await page.getByRole('button', { name: 'Open voting' }).click();
await page.getByLabel('Against').check();
assert.doesNotMatch(await page.locator('main').innerText(), /committee|genesis|`/);
await examine(page, 'secret-ballot');
await page.getByRole('button', { name: 'Vote', exact: true }).click();
console.log(`secret: ${(await page.locator('#recorded p').first().innerText()).split(' Your ballot')[0]}`);
assert.match(await page.locator('#voters').innerText(), /^Not voted yet/);

await page.goto(`${origin}/members/demo-voter`);
await page.getByRole('button', { name: 'Erase all texts' }).click();
await page.getByText('Ordered for').waitFor();
await page.getByText('To erase later texts too').waitFor();
assert.equal(await page.getByRole('button', { name: 'Erase all texts' }).count(), 0);
console.log('erasure: ordered');
await examine(page, 'erasure');
await page.goto(`${origin}/decisions`);
await page.getByLabel('Search decisions and reasons').fill('breakfast');
await page.getByRole('button', { name: 'Search' }).click();
await page.locator('mark', { hasText: 'Breakfast' }).first().waitFor();
console.log('search: found');
await examine(page, 'search');
await finish();
