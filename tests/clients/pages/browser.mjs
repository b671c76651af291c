// A real browser that examines each page: it must not break its own content security policy, must fit on a narrow phone,
// must stay small, and must have no barrier that axe can find, in the light and in the dark theme. All its words must
// come from the catalogues.

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { Key } from '../../../clients/js/signing.js';
import { PseudoReader } from './pseudo.mjs';

const require = createRequire(import.meta.url);
const { chromium } = require('playwright-core');
const AXE = readFileSync(require.resolve('axe-core/axe.min.js'), 'utf8');

const PAGE_BYTES_MAX = 95_000;
const PHONE = { width: 320, height: 640 };
const DESK = { width: 1280, height: 900 };
// Pictures of all pages are saved in this folder, if it is set.
const { PICTURES } = process.env;

// The whole browser draws its own toolbars for each window, which takes longer than most pages.
const FIND_CHROMIUM = 'command -v chromium-headless-shell || command -v chromium || command -v google-chrome || command -v chromium-browser';
const executablePath = process.env.CHROMIUM ?? execFileSync('sh', ['-c', FIND_CHROMIUM]).toString().trim();
export const browser = await chromium.launch({
  executablePath,
  args: [
    '--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-component-update', '--disable-sync',
  ],
});

const pseudoReader = new PseudoReader(browser, PHONE);

/** @type {string[]} */
export const faults = [];

// A journey that fails shows what its windows contain.
process.once('uncaughtException', async (error) => {
  console.error(error, ...faults);
  for (const page of browser.contexts().flatMap((context) => context.pages())) {
    console.error(`--- ${page.url()}\n${await page.locator('body').innerText({ timeout: 1_000 }).catch(String)}`);
  }
  process.exit(1);
});

/** A page loads itself again when it becomes another kind of page, which interrupts what a journey does there. */
const isInterruption = ({ message }) => !/chrome-error/.test(message)
  && /interrupted by another navigation|ERR_ABORTED|Not attached to an active page|Execution context was destroyed/.test(message);

/** A control is shown before the script of its page has run. So every action waits until that page has loaded. */
async function actOnlyOnLoadedPages() {
  const page = await browser.newPage();
  const locators = Object.getPrototypeOf(page.locator('html'));
  for (const name of ['check', 'click', 'fill', 'selectOption']) {
    const act = locators[name];
    locators[name] = async function actWhenLoaded(...given) {
      await this.waitFor({ state: 'attached' });
      await this.page().waitForLoadState();
      return act.apply(this, given);
    };
  }
  const pages = Object.getPrototypeOf(page);
  for (const name of ['goto', 'reload']) {
    const visit = pages[name];
    pages[name] = function visitAgainIfInterrupted(...given) {
      return visit.apply(this, given).catch(async (error) => {
        if (!isInterruption(error)) throw error;
        await this.waitForLoadState();
        return visit.apply(this, given);
      });
    };
  }
  await page.close();
}
await actOnlyOnLoadedPages();

/** Opens a window with its own storage, like another device. */
export async function openWindow(options = {}) {
  // Caddy signs the certificate of the site itself.
  const context = await browser.newContext({ viewport: DESK, ignoreHTTPSErrors: true, ...options });
  context.on('page', (opened) => pseudoReader.follow(opened));
  const page = await context.newPage();
  page.setDefaultTimeout(20_000);
  page.on('pageerror', (error) => faults.push(`error: ${error.message}`));
  page.on('dialog', (dialog) => dialog.accept());
  page.on('console', (message) => {
    if (/Content Security Policy|Trusted/.test(message.text())) faults.push(message.text());
  });
  page.on('request', (request) => {
    const isLogo = request.resourceType() === 'image' && /^[^/]+\/\/[^/]+\/logo\/[0-9a-f]{64}$/.test(request.url());
    if (!isLogo && !['document', 'fetch', 'xhr'].includes(request.resourceType())) faults.push(`a page loads ${request.url()}`);
    if (request.url().includes('eyJ')) faults.push(`a URL contains a token or a signature: ${request.url()}`);
  });
  page.on('response', async (response) => {
    if (response.request().resourceType() !== 'document') return;
    const size = (await response.body().catch(() => '')).length;
    if (size > PAGE_BYTES_MAX) faults.push(`${response.url()} has ${size} bytes`);
  });
  return page;
}

/** Checks that a part of the page ends on the first screen, in English and in Arabic. */
export async function fits(page, name, viewport, selector) {
  const other = await page.context().newPage();
  await other.setViewportSize(viewport);
  for (const language of ['en', 'ar']) {
    await other.route(page.url(), async (route) => route.fulfill({
      response: await route.fetch({ headers: { ...route.request().headers(), 'accept-language': language } }),
    }));
    await other.goto(page.url());
    // A page that refreshes itself can replace the part between the search and the measurement.
    let box = null;
    while (!box) box = await other.locator(`html[lang=${language}] ${selector}`).filter({ visible: true }).boundingBox();
    const { y, height } = box;
    if (y + height > viewport.height) faults.push(`${name}, ${language}: ${selector} ends at ${y + height} pixels`);
    if (PICTURES) await other.screenshot({ path: `${PICTURES}/${name}-${language}.png` });
  }
  await other.close();
}

async function examineThemes(page, name) {
  for (const [theme, viewport] of [['light', DESK], ['dark', PHONE]]) {
    await page.emulateMedia({ colorScheme: theme });
    await page.setViewportSize(viewport);
    if (PICTURES) await page.screenshot({ path: `${PICTURES}/${name}-${theme}.png`, fullPage: true });
    const wide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    if (wide > 0) faults.push(`${name} is ${wide} pixels too wide for a phone`);
    if (await page.evaluate(() => !globalThis.axe)) await page.evaluate(AXE);
    const violations = await page.evaluate(async () => (await globalThis.axe.run({ resultTypes: ['violations'] })).violations);
    for (const { id, nodes } of violations) {
      faults.push(`${name}, ${theme}: ${id}: ${nodes.map((node) => node.html.slice(0, 200)).join(' ')}`);
    }
  }
  await page.emulateMedia({ colorScheme: 'light' });
  await page.setViewportSize(DESK);
}

/** Examines the page that is open. */
export async function examine(page, name) {
  await page.waitForLoadState();
  const [inPseudoLocale] = await Promise.all([pseudoReader.faultsOf(page), examineThemes(page, name)]);
  faults.push(...inPseudoLocale.map((fault) => `${name}, pseudo-locale: ${fault}`));
}

/**
 * Joins in any language, confirms the recovery code, and waits for the first page. Returns the code. Without a link, the
 * invitation must be open already.
 */
export async function join(page, link) {
  if (link) await page.goto(link);
  await page.locator('[data-do=join]').click();
  const code = await page.locator('[data-fill=code]').filter({ hasText: /\w{4} \w{4}/ }).innerText();
  await page.locator('[data-do=confirm]').click();
  await page.waitForURL((url) => url.pathname === '/');
  await page.locator('html[data-reader]:not([data-reader=""])').waitFor();
  return code;
}

/** Stores the key from a file in the browser, as joining does, and waits until the open page has signed in. */
export async function useKey(page, agent, file) {
  const pem = readFileSync(file, 'utf8');
  const { jwk } = await Key.fromPem(pem);
  const pkcs8 = [...Buffer.from(pem.split('-----')[2], 'base64')];
  await page.evaluate(async ([id, data, publicJwk]) => {
    const genesis = await (await fetch('/api/v1/consensus/genesis')).text();
    const digest = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(genesis));
    const pair = {
      privateKey: await crypto.subtle.importKey('pkcs8', Uint8Array.from(data), 'Ed25519', false, ['sign']),
      publicKey: await crypto.subtle.importKey('jwk', publicJwk, 'Ed25519', true, ['verify']),
    };
    const cluster = Array.from(new Uint8Array(digest), (byte) => byte.toString(16).padStart(2, '0')).join('');
    const identity = { agent: id, cluster, genesis, pair, since: Date.now(), registrar: '', type: 'llm' };
    const opening = indexedDB.open('aegis', 1);
    await new Promise((resolve) => { opening.onsuccess = resolve; });
    const transaction = opening.result.transaction('keys', 'readwrite');
    transaction.objectStore('keys').put(identity, 'own');
    await new Promise((resolve) => { transaction.oncomplete = resolve; });
    opening.result.close();
  }, [agent, pkcs8, jwk]);
  await page.reload();
  await page.locator(`html[data-reader="${agent}"]`).waitFor();
  // This contains only the time at which the page has signed in.
  await page.evaluate(() => sessionStorage.clear());
}

/** Scripts of a page must find no secret in the browser's storage. The key in IndexedDB cannot be exported. */
async function examineStorage(page) {
  const readable = await page.evaluate(() => {
    // The tab keeps what was typed under the address of each page.
    const kept = Object.entries(sessionStorage).filter(([key, value]) => !key.startsWith('/') || /eyJ|(\w{4}[ -]){6}/.test(value));
    return [document.cookie, ...Object.values(localStorage), ...kept].join('\n');
  }).catch((error) => {
    if (!isInterruption(error)) throw error;
  });
  if (readable === undefined) await examineStorage(page);
  else if (readable.trim()) faults.push(`scripts can read this in the browser's storage: ${readable}`);
}

/** Closes the browser. The program fails if a page has a fault. */
export async function finish() {
  for (const page of browser.contexts().flatMap((context) => context.pages())) {
    if (page.url().startsWith('http')) await examineStorage(page);
  }
  await browser.close();
  if (faults.length) {
    console.error(faults.join('\n'));
    process.exitCode = 1;
  }
}
