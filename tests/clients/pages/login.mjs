// Somebody logs in at an OpenID Connect provider, and joins in the same browser.
//
// usage: node login.mjs URL

import { examine, finish, openWindow } from './browser.mjs';

const page = await openWindow();
await page.goto(process.argv[2]);
await page.getByRole('link', { name: 'Join in this browser' }).click();
await page.getByRole('button', { name: 'Join' }).click();
await page.getByRole('button', { name: 'I have saved the code' }).click();
await page.getByRole('heading', { name: 'Nothing waits for you' }).waitFor();
await page.goto(new URL('/members', page.url()).href);
await examine(page, 'joined');
console.log(await page.locator('th', { hasText: 'Ann' }).getByRole('link').innerText());
await finish();
