// Two people answer requests of `aegis gate` on their phones, and see what became of them.

import assert from 'node:assert';
import { examine, finish } from './browser.mjs';
import { addAgent, addMember, createSpace, site } from './site.mjs';

const PHONE = { width: 375, height: 667 };

const space = await createSpace();
const [ann, ben, deployer] = await Promise.all([
  addMember(space, 'Ann Müller'), addMember(space, '李小本'), addAgent(space, 'Deploy robot'),
]);

/** Asks both. Resolves to the output and the exit code of `aegis gate`. */
const gate = (title, ...command) => (
  deployer.run('gate', '--need', '2', '--of', `${ann.id},${ben.id}`, '--title', title, '--', ...command)
    .then((output) => ({ output, code: 0 }), ({ stdout, code }) => ({ output: stdout.trim(), code }))
);

async function openRequest({ page }, title) {
  await page.setViewportSize(PHONE);
  const link = page.locator('li', { hasText: 'Deploy robot asks for your approval' }).getByRole('link', { name: title });
  do await page.goto(site); while (!await link.isVisible());
  await link.click();
  await page.getByRole('heading', { name: 'Deploy robot asks to do this, once' }).waitFor();
}

async function approve({ page }) {
  await page.getByRole('button', { name: 'Approve' }).click();
  await page.getByRole('heading', { name: 'You have approved' }).waitFor();
}

const deployed = gate('Deploy the shop', '/bin/echo', 'a b', '<b>');
await openRequest(ann, 'Deploy the shop');
const action = await ann.page.getByRole('region', { name: 'What is approved' }).innerText();
assert.match(action, /^\/bin\/echo 'a b' '<b>'\n.*Machine/s);
assert.doesNotMatch(action, /PATH/);
const button = await ann.page.getByRole('button', { name: 'Approve' }).boundingBox();
assert(button.y < 1.25 * PHONE.height, `Approve is ${button.y} pixels down`);
await examine(ann.page, 'approval');
await approve(ann);
await ann.page.getByText('1 of 2 approvals so far').waitFor();

// Ann's page follows the request without a reload.
await openRequest(ben, 'Deploy the shop');
await approve(ben);
assert.deepEqual(await deployed, { output: 'a b <b>', code: 0 });
await ann.page.getByText('Deploy robot reports: The command ended with exit code 0.').waitFor();
await ann.page.locator('#approvers').getByText('李小本 approved').waitFor();
assert(await ann.page.getByText('Refuse', { exact: true }).isHidden());
await ann.page.getByText('Your vote was counted').waitFor();
await examine(ann.page, 'approved');

// Taking an approval back is a refusal, and needs a second step.
const refused = gate('Drop the database', '/bin/echo', 'dropped');
await openRequest(ann, 'Drop the database');
const advice = await ann.page.locator('#advice').innerText();
assert.match(advice, /this program that (Ann Müller and 李小本|李小本 and Ann Müller) approved:/);
assert.match(advice, /The argument 'dropped' is new\.\s+The argument 'a b' is gone\.\s+The argument '<b>' is gone\./);
await approve(ann);
const confirm = ann.page.getByRole('button', { name: 'Yes, refuse' });
assert(await confirm.isHidden());
await ann.page.getByText('Refuse', { exact: true }).click();
await examine(ann.page, 'refusing');
await confirm.click();
await ann.page.getByRole('heading', { name: 'You have refused' }).waitFor();
assert.deepEqual(await refused, { output: '', code: 120 });
await ann.page.getByText('It cannot be approved any more.').waitFor();
await finish();
