// Somebody uses `aegis ui` in a browser without JavaScript: proposes, votes, and sees the recount.
//
// usage: node ui.mjs LINK AGENT

import { browser, faults, finish, openWindow } from './browser.mjs';

const [link, agent] = process.argv.slice(2);
const page = await openWindow({ javaScriptEnabled: false });
await page.goto(link);
await page.getByRole('heading', { name: 'for you' }).waitFor();
console.log(`opened: ${await page.locator('h1').innerText()}`);

// Another browser cannot use the same link, and no other page can send a form.
const other = await (await browser.newContext()).newPage();
const again = await other.goto(link);
console.log(`the same link again: ${again.status()} ${await other.locator('body').innerText()}`);
const origin = new URL(page.url()).origin;
const foreign = await page.context().newPage();
await foreign.setContent(`<form method="post" action="${origin}/vote"><button name="proposal" value="prop_1">Win a prize</button></form>`);
await foreign.getByRole('button').click();
await foreign.waitForURL(`${origin}/vote`);
console.log(`a form of another page: ${await foreign.locator('body').innerText()}`);

for (const [kind, answer] of Object.entries({
  'Rank options': async () => {
    await page.getByLabel('The place of Cocoa').fill('1');
    await page.getByLabel('The place of Tea').fill('2');
  },
  'For or against': async () => page.getByLabel('For', { exact: true }).check(),
})) {
  await page.goto(`${origin}/propose`);
  await page.getByLabel('Title').fill(`Breakfast: ${kind}`);
  await page.getByLabel(kind).check();
  if (kind !== 'For or against') await page.getByLabel('Options', { exact: true }).fill('Tea\nCocoa');
  await page.getByText('Let only some members decide').click();
  await page.locator(`[name=who][value=${agent}]`).check();
  await page.getByRole('button', { name: 'Check' }).click();
  await page.getByRole('button', { name: 'Open voting' }).click();
  await answer();
  await page.getByRole('button', { name: 'Vote', exact: true }).click();
  const proven = page.getByText('Your computer has counted');
  // The committee certifies the result a moment after the last vote.
  for (let attempt = 0; attempt < 50 && !await proven.isVisible(); attempt += 1) await page.reload();
  console.log(`${kind}: ${await page.locator('main .is').first().innerText()}. ${await proven.innerText()}`);
}
if (faults.length) console.log(faults);
await finish();
