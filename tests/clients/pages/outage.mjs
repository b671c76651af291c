// Every kind of page stays open while the cluster loses its leader, finds one, and is restored. Where the nodes must act, the
// journey prints a line and waits for one on standard input.

import assert from 'node:assert/strict';
import { createInterface } from 'node:readline';
import { examine, faults, finish, join, openWindow } from './browser.mjs';
import { ben, lacks, olga, open, PAGES, propose, sees, space, visit, vote } from './everything.mjs';
import { invite, site } from './site.mjs';

const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
async function step(text) {
  console.log(text);
  await lines.next();
}
async function newTab({ page }) {
  const tab = await page.context().newPage();
  tab.on('pageerror', (error) => faults.push(`${tab.url()}: ${error.message}`));
  return tab;
}

const [{ link }, newcomer] = await Promise.all([invite(space, 'Eve'), openWindow()]);
await step('everything exists');
const lost = await propose('Lost');
const [lostPage, home, late] = [await newTab(ben), await newTab(ben), await newTab(ben)];
await vote(lostPage, lost, 'For');
await vote(ben.page, open, 'Against');
await home.goto(site);
await join(newcomer, link);
const tabs = [];
for (const [template, ways] of Object.entries(PAGES)) {
  for (const way of ways) {
    tabs.push(await newTab(olga));
    await visit(tabs.at(-1), template, way);
  }
}
const cluster = tabs.find((tab) => tab.url().endsWith('/cluster'));
await cluster.locator('#nodes').selectText();
const others = tabs.filter((tab) => tab !== cluster);
const result = tabs.find((tab) => tab.url().endsWith(PAGES.result[0]));
await sees(result, 'This result is proven');

await step('all pages are open');
await Promise.all([sees(cluster, /No node leads|gets no answer/), ...others.map((tab) => sees(tab, 'This page may be out of date.'))]);
await Promise.all(others.map((tab) => sees(tab, 'This node reaches no leader')));
for (const [path, text] of [['/members', 'Dora'], ['/search?q=roof', 'Roof'], [PAGES.result[0], 'This result is proven']]) {
  await late.goto(site + path);
  await Promise.all([sees(late, text), sees(late, 'This node reaches no leader')]);
}
for (const file of [`${PAGES.result[0]}/count.csv`, await late.locator('[download$=".bundle"]').getAttribute('href')]) {
  assert((await late.request.get(site + file)).ok(), file);
}

await step('all pages are marked');
await Promise.all([sees(cluster, /node-\d leads in term/), ...[late, ...others].map((tab) => lacks(tab, 'may be out of date'))]);

await step('the marks are gone');
await Promise.all([home, ...tabs].map((tab) => sees(tab, 'The cluster was restored from a backup')));
await Promise.all(tabs.map((tab) => tab.close()));
await lacks(ben.page, 'Your vote is recorded');
await sees(ben.page, '0 of 4 have voted');
await sees(lostPage, 'There is nothing here that you can see');
await sees(home, 'The restore has lost your votes');
assert.deepEqual(await home.locator('#lost-ballots li').allInnerTexts(), ['Lost', 'Lunch']);
await examine(home, 'home-restored');
await vote(ben.page, open, 'Against');
await home.locator('#lost-ballots').getByText('Lunch').waitFor({ state: 'detached' });
await sees(newcomer, 'Open your invitation again');
await finish();
