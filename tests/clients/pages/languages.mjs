// A German and an Arabic member join, propose, vote and see proven results. They sign the same as an English member.

import assert from 'node:assert';
import { readFileSync } from 'node:fs';
import { examine, finish, join, openWindow } from './browser.mjs';
import { addMember, aegis, createSpace, invite, mailTo, site } from './site.mjs';

/** Returns a message that has one line and no arguments. */
function words(language, id) {
  const catalogue = readFileSync(new URL(`../../../src/support/language/catalogues/${language}.ftl`, import.meta.url), 'utf8');
  const [, message] = catalogue.match(new RegExp(`^${id} = (.+)$`, 'm')) ?? assert.fail(`${language}.ftl lacks ${id}`);
  return message;
}
const sees = ({ page, language }, id) => page.getByText(words(language, id)).filter({ visible: true }).first().waitFor();
const hasLanguage = ({ page, language, direction }) => page.locator(`html[lang=${language}][dir=${direction}]`).waitFor();

const space = await createSpace();
const [german, english, arabicInvitation, arabicPage] = await Promise.all([
  addMember(space, 'Jörg Müller', { locale: 'de-DE' }), addMember(space, 'Ann Lee'), invite(space, 'ليلى حداد'), openWindow(),
]);
Object.assign(german, { language: 'de', direction: 'ltr' });
const arabic = { id: arabicInvitation.id, page: arabicPage, language: 'ar', direction: 'rtl' };
const voters = [german, arabic];

// The Arabic member has an English browser. Choosing a language keeps the invitation.
await arabic.page.goto(arabicInvitation.link);
await arabic.page.locator('footer a[lang=ar]').click();
await hasLanguage(arabic);
assert.equal(new URL(arabic.page.url()).hash, new URL(arabicInvitation.link).hash);
await join(arabic.page);

async function checkProposal({ page }) {
  await page.goto(`${site}/propose`);
  await page.locator('#title').fill('A new roof');
  await page.locator('#period').selectOption(String(3 * 86_400));
  await page.locator('details:has(#electors) > summary').click();
  for (const { id } of voters) await page.locator(`[name=who][value="${id}"]`).check();
  await page.locator('details:has(#majority) > summary').click();
  await page.locator('#majority').selectOption('super_majority');
  await page.locator('#quorum').fill('60 %');
  await page.locator('form[action^="/propose"] > p > [type=submit]').click();
  await page.locator('button[name=document]').waitFor();
}

/** Signs the proposal that is checked. Returns the node's answer. */
async function sign({ page }) {
  const [answer] = await Promise.all([page.waitForResponse('**/consensus/proposals'), page.locator('button[name=document]').click()]);
  return answer;
}

const [inGerman, inArabic, inEnglish] = await Promise.all([...voters, english].map(async (author) => {
  await checkProposal(author);
  const { signature, ...signed } = (await sign(author)).request().postDataJSON();
  assert(signature);
  await author.page.waitForURL(/\/prop_\d+$/);
  return { address: author.page.url(), text: JSON.stringify(signed).replace(signed.metadata.salt, '') };
}));
assert.deepEqual([inGerman.text, inArabic.text], [inEnglish.text, inEnglish.text]);

await Promise.all(voters.map(async (voter) => {
  const { page, language } = voter;
  await page.goto(inArabic.address);
  await hasLanguage(voter);
  await page.getByLabel(words(language, 'side-for'), { exact: true }).check();
  await examine(page, `ballot-${language}`);
  await page.getByRole('button', { name: words(language, 'ballot-vote-button'), exact: true }).click();
  await page.locator('#recorded, #own-vote').first().waitFor();
}));
await Promise.all(voters.map(async (voter) => {
  await voter.page.reload();
  await sees(voter, 'proof-result-proven');
  await sees(voter, 'proof-your-vote-counted');
  await sees(voter, 'answer-you-voted');
  await hasLanguage(voter);
  await examine(voter.page, `result-${voter.language}`);
}));

// The node refuses a proposal whose author has become a reader since the check.
await checkProposal(arabic);
await aegis('space', 'role', arabic.id, 'reader', '--space', space);
const { detail } = await (await sign(arabic)).json();
const refusal = arabic.page.locator('[data-fill=refusal]').filter({ visible: true });
assert.match(await refusal.innerText(), /\p{Script=Arabic}/u, detail);
assert.equal(await refusal.getAttribute('lang'), 'ar');

// The registrar refuses in German, and writes a German mail.
await aegis('registrar', 'mail', space, '--mails-a-day', '5');
await german.page.goto(`${site}/mail`);
async function enter(address) {
  await german.page.locator('#address').fill(address);
  await german.page.locator('[data-do=enter]').click();
}
await enter('joerg@localhost');
await sees(german, 'registrar-not-mail-address');
const address = `joerg@${space}.example.org`;
await enter(address);
const { subject } = await mailTo(address, /https:/);
assert(subject.includes(words('de', 'letter-confirmation-subject')), subject);
await finish();
