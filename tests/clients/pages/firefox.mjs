// A newcomer joins and votes in Firefox.
//
// usage: node firefox.mjs LINK

import { execFileSync } from 'node:child_process';
import puppeteer from 'puppeteer-core';

const executablePath = process.env.FIREFOX ?? execFileSync('sh', ['-c', 'command -v firefox-esr || command -v firefox']).toString().trim();
const browser = await puppeteer.launch({ browser: 'firefox', executablePath });
const page = await browser.newPage();
page.setDefaultTimeout(20_000);
const click = (selector) => page.locator(selector).click();
const shown = (text) => page.locator(`::-p-text(${text})`).wait();

await page.goto(process.argv[2]);
await click('::-p-aria([name="Join"][role="button"])');
// Firefox asks whether the page may keep its key. Nobody answers, so joining ends with a recovery code.
await click('::-p-aria([name="I have saved the code"][role="button"])');
await shown('2 things wait for you');
await click('::-p-text(laundry)');
await click('::-p-aria([name="For"][role="radio"])');
await click('::-p-aria([name="Vote"][role="button"])');
await shown('Your vote was counted');
await shown('This result is proven');
console.log('This result is proven');
await browser.close();
