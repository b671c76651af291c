// A member says what a proposal should achieve, finds the report overdue, and reports.

import assert from 'node:assert';
import { writeFileSync } from 'node:fs';
import { examine, finish } from './browser.mjs';
import { addMember, aegis, createSpace, site } from './site.mjs';

const space = await createSpace();
const { page } = await addMember(space, 'Ann Müller');
const field = (label) => page.getByLabel(label, { exact: true });
const press = (name) => page.getByRole('button', { name, exact: true }).click();
const textOf = async (selector) => (await page.locator(selector).innerText()).replace(/\s+/g, ' ');

const standard = JSON.parse(await aegis('policy', 'show', 'standard', '--output', 'json'));
writeFileSync(`${space}.json`, JSON.stringify({ ...standard, name: space, version: 1, appeal_window_s: 0, implementation_delay_s: 0 }));
await aegis('policy', 'install', `${space}.json`);
await aegis('space', 'policy', space, 'standard', space);

await page.goto(`${site}/propose`);
await field('Title').fill('New roof');
await page.getByText('More settings').click();
await field('What effect do you expect?').fill('No <b>leaks</b> this winter');
await field('Report on the effect after').fill('1s');
await press('Check before you open it');
assert.match(await textOf('#settings'), /Expected effect No <b>leaks<\/b> this winter Report after 1 second/);
await press('Open voting');
await page.waitForURL(/\/prop_\d+$/);
const roof = page.url();
assert.match(await textOf('#effect'), /No <b>leaks<\/b> this winter A report is due 1 second after/);
await field('For').check();
await press('Vote');
await page.getByRole('heading', { name: 'Your vote' }).waitFor();

// The report is due once the result is certified and a second has passed.
const deadline = AbortSignal.timeout(120_000);
do {
  deadline.throwIfAborted();
  await page.goto(`${site}/outcomes`);
} while (!await page.locator('#overdue').count());
assert.match(await textOf('#overdue'), /New roof Proposed by Ann Müller\. Nobody has recorded that it was carried out/);
await page.goto(roof);
await page.getByRole('link', { name: 'Report on the effect' }).click();
await page.waitForURL(`${roof}/report`);
await press('It was carried out');
await field('No').check();
await field('What happened?').fill('It still drips.');
await examine(page, 'report-form');
await press('Report');
await page.waitForURL(roof);
assert.match(await textOf('#effect'), /Ann Müller reports that it did not have the intended effect\. It still drips\.$/);
await examine(page, 'report');

await page.goto(`${site}/decisions`);
await page.getByRole('link', { name: 'Outcomes' }).click();
await page.getByRole('link', { name: 'By author' }).click();
await page.getByRole('columnheader', { name: 'Author' }).waitFor();
assert.equal(await textOf('tbody'), 'Ann Müller 1 0 1 0 0');
await examine(page, 'outcomes');
await finish();
