// A newcomer opens a link, joins, votes and sees the proof. Prints what the pages say.
//
// usage: node newcomer.mjs LINK

import { examine, finish, openWindow } from './browser.mjs';

const [link] = process.argv.slice(2);
const page = await openWindow();
const heading = () => page.locator('h1').innerText();

await page.goto(link);
await page.getByRole('button', { name: 'Join' }).waitFor();
await examine(page, 'join');
await page.getByRole('button', { name: 'Join' }).click();
await page.getByRole('button', { name: 'I have saved the code' }).click();
await page.getByRole('heading', { name: 'wait for you' }).waitFor();
console.log(`joined: ${await heading()}`);
await examine(page, 'home');

// The page shows another text than the one that would be signed.
await page.getByRole('link', { name: 'laundry' }).click();
await examine(page, 'proposal');
await page.evaluate(() => { document.querySelector('h1').textContent = 'Should the laundry open at nine?'; });
await page.getByLabel('For', { exact: true }).check();
await page.getByRole('button', { name: 'Vote' }).click();
await page.getByText('does not show what you would sign').waitFor();
console.log('changed page: nothing was signed');

// A vote by keyboard alone, while the network is away.
await page.reload();
await page.getByLabel('For', { exact: true }).focus();
await page.keyboard.press('Space');
await page.getByRole('button', { name: 'Vote' }).focus();
await page.context().setOffline(true);
await page.keyboard.press('Enter');
await page.getByText('Not sent yet.').waitFor();
console.log('offline: Not sent yet.');
await page.context().setOffline(false);
await page.getByRole('heading', { name: 'Your vote' }).waitFor();
const outcome = await page.locator('main .is').first().innerText();
console.log(`voted: ${outcome}, ${await page.locator('#own-vote p').innerText()}`);
await page.getByText('Your vote was counted').waitFor();
console.log(`proven: ${await page.locator('[data-proof] h2:visible').innerText()}`);
await examine(page, 'result');

// A mail program opens the link in a browser of its own, which has no key.
const mail = await openWindow();
await mail.goto(new URL('/', page.url()).href);
await mail.getByRole('link', { name: 'bicycle shelter' }).click();
await mail.getByRole('heading', { name: 'This browser has no key of yours' }).waitFor();
await examine(mail, 'without-key');

// A ranking by keyboard alone.
await page.goto(new URL('/', page.url()).href);
await page.getByRole('link', { name: 'bicycle shelter' }).click();
for (const place of ['Courtyard', 'North gate']) {
  await page.getByRole('button', { name: `Add ${place}` }).focus();
  await page.keyboard.press('Enter');
}
await examine(page, 'ranking');
await page.getByRole('button', { name: 'Vote', exact: true }).focus();
await page.keyboard.press('Enter');
await page.getByRole('heading', { name: 'Your vote' }).waitFor();
console.log(`ranked: ${await page.locator('main .is').first().innerText()}`);
await page.getByText('Your vote was counted').waitFor();
await examine(page, 'run-off');

for (const [name, path] of Object.entries({
  nothing: '/', decisions: '/decisions', members: '/members', member: '/members/demo-1', cluster: '/cluster', keys: '/keys',
  unknown: '/prop_9999',
})) {
  await page.goto(new URL(path, page.url()).href);
  // This page opens itself again with the address of the registrar, which its policy has to allow.
  if (name === 'keys') await page.getByRole('button', { name: 'Add a device' }).waitFor();
  if (name === 'nothing') console.log(`nothing left: ${await heading()}`);
  await examine(page, name);
}
await finish();
