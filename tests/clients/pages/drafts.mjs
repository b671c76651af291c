// Members of a private space write a proposal together, submit it, and ask questions about it.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { examine, finish, openWindow } from './browser.mjs';
import { addMember, aegis, createSpace, mailTo, site } from './site.mjs';

const space = await createSpace();
const [ann, omar] = await Promise.all([
  addMember(space, 'Ann Müller'), addMember(space, 'عمر حداد'), aegis('registrar', 'mail', space, '--mails-a-day', '20'),
]);
const [a, o] = [ann.page, omar.page];
const press = (within, name) => within.getByRole('button', { name, exact: true }).click();
const follow = (page, name) => page.getByRole('link', { name, exact: true }).click();
const sees = (within, text) => within.getByText(text).filter({ visible: true }).first().waitFor();
const text = (page) => page.locator('#text:not([readonly])');
const shows = (page, value, field = '#text') => page.waitForFunction(([id, expected]) => (
  document.querySelector(`${id}:not([readonly])`)?.value === expected
), [field, value]);
/** Selects some words of the text, or puts the caret after them. */
const select = (page, words, isCaret) => text(page).evaluate((field, [found, collapses]) => {
  const start = field.value.indexOf(found);
  field.focus();
  field.setSelectionRange(collapses ? start + found.length : start, start + found.length);
}, [words, isCaret]);

/** Waits until every node's answer has these words, since the proxy can send the next request to any of them. */
async function isOnAllNodes(path, words) {
  const headers = { authorization: `Bearer ${readFileSync(process.env.AEGIS_TOKEN_FILE, 'utf8').trim()}` };
  const deadline = Date.now() + 60_000;
  for (const node of process.env.AEGIS_ENDPOINT.split(',')) {
    while (!(await (await fetch(`${node}/api/v1/consensus${path}`, { headers })).text()).includes(words)) {
      assert(Date.now() < deadline, `${node}${path} lacks ${words}`);
      await pause(100);
    }
  }
}
const pathOf = (page) => new URL(page.url()).pathname;

const address = `ann@${space}.example.org`;
await a.goto(`${site}/mail`);
await a.getByLabel('Mail address').fill(address);
await press(a, 'Send a confirmation');
await a.goto((await mailTo(address, /Confirm your mail address/)).links[0]);
await press(a, 'Confirm');
await sees(a, 'Your address is confirmed');

// What is typed into the form for a proposal becomes a draft.
await a.goto(`${site}/propose`);
await a.getByLabel('Title').fill('New <b>benches</b>');
await a.getByLabel('Text', { exact: true }).fill('🌳 We buy two wood benches.');
await a.getByLabel('Choose one option').check();
await a.getByLabel('Options', { exact: true }).fill('North\nSouth');
await press(a, 'Write it with others first');
await a.waitForURL(/drafts\/d-/);
const [draft, draftPath] = [a.url(), pathOf(a)];
await isOnAllNodes(draftPath, 'North');
const stranger = await openWindow();
await stranger.goto(draft);
await sees(stranger, 'There is nothing here that you can see');
await stranger.close();

// A member suggests, comments and supports. The unsent suggestion and the unsent comment survive a reload.
await o.goto(`${site}/drafts`);
await examine(o, 'drafts');
await follow(o, 'New <b>benches</b>');
await select(o, 'wood');
await o.keyboard.type('walnut');
await o.getByLabel('Your comment').fill('Is that <i>enough</i>?');
await examine(o, 'draft-suggesting');
await o.reload();
await shows(o, '🌳 We buy two walnut benches.');
await shows(o, 'Is that <i>enough</i>?', '#comment');
await press(o, 'Suggest this');
await sees(o, 'Your suggestion was sent');
await select(o, 'two');
await press(o, 'Comment on this');
await press(o, 'Send');
await sees(o.locator('#comments'), 'enough');
await press(o, 'Support this draft');
await sees(a, /عمر حداد.* supports the draft/);
await a.locator('#comments li', { hasText: /two Show in the text\s*Is that <i>enough<\/i>\?/ }).waitFor();
await select(o, 'buy');
await o.keyboard.type('steal');
await press(o, 'Suggest this');
await sees(a, 'steal');
await press(a.locator('#comments'), 'Reply');
await a.getByLabel('Your comment').fill('For now, see https://example.org/yard');
await press(a, 'Send');
await sees(a.locator('#comments li li'), 'For now');
await examine(a, 'draft');

const mail = await mailTo(address, /New .* on the draft/);
assert.equal(mail.links[0], draft);
assert.doesNotMatch(mail.subject + mail.text, /benches|walnut|enough|حداد/);

const suggestion = (words) => a.locator('#suggestions li', { hasText: words });
await press(suggestion('steal'), 'Reject');
await sees(a, 'Show the 1 decided');
await press(suggestion('walnut'), 'Accept');
await Promise.all([a, o].map((page) => shows(page, '🌳 We buy two walnut benches.')));

await a.goto(`${draft}/kept`);
await a.getByLabel('Name of the copy').fill('First version');
await press(a, 'Keep a copy');
await sees(a, 'Kept by');
await a.goto(`${draft}/editors`);
await a.getByLabel(omar.name).check();
await examine(a, 'draft-editors');
await press(a, 'Save the editors');
await a.waitForURL(draft);
await o.reload();
await o.getByLabel('How long can people vote?').selectOption('3 days');
await a.locator('#period [selected]', { hasText: '3 days' }).waitFor({ state: 'attached' });

// Two editors type at the same time. Each caret stays where its owner types.
await select(a, 'benches.', true);
await select(o, '🌳', true);
await Promise.all([a.keyboard.type(' They stand 👩‍👩‍👧 by the pond.', { delay: 25 }), o.keyboard.type(' 😀 For the summer:', { delay: 40 })]);
await Promise.all([a, o].map((page) => shows(page, '🌳 😀 For the summer: We buy two walnut benches. They stand 👩‍👩‍👧 by the pond.')));

// The change of another editor does not interrupt an input method.
const keyboard = await a.context().newCDPSession(a);
await keyboard.send('Input.imeSetComposition', { text: 'いけ', selectionStart: 2, selectionEnd: 2 });
await o.keyboard.insertText(' now');
await a.locator('#preview', { hasText: 'summer: now' }).waitFor();
await keyboard.send('Input.insertText', { text: '池' });
let whole = '🌳 😀 For the summer: now We buy two walnut benches. They stand 👩‍👩‍👧 by the pond.池';
await Promise.all([a, o].map((page) => shows(page, whole)));

// An edit whose answer is lost applies once, and what was typed after it survives a reload.
await sees(a, /Saved on (one server|several servers)/);
await a.route('**/edits', async (route) => {
  await route.fetch().catch(() => {});
  await route.abort().catch(() => {});
});
await a.keyboard.type('!');
await shows(o, `${whole}!`);
await a.keyboard.type('?');
await sees(a, 'Saved only on this device');
await examine(a, 'draft-offline');
await a.reload();
await a.unrouteAll({ behavior: 'wait' });
whole += '!?';
await Promise.all([a, o].map((page) => shows(page, whole)));
await sees(a, /Saved on (one server|several servers)/);

await follow(a, 'Kept copies');
await follow(a, 'First version');
await a.waitForURL(/copy=/);
await examine(a, 'draft-kept');
await press(a, 'Put this copy back');
await a.waitForURL(draft);
whole = '🌳 We buy two walnut benches.';
await Promise.all([a, o].map((page) => shows(page, whole)));

// The owner submits while the other editor is offline. The page hands that editor's text back.
await o.route('**/edits', (route) => route.abort());
await text(o).fill(`${whole} Too late.`);
await sees(o, 'Saved only on this device');
await isOnAllNodes(draftPath, `"${whole}"`);
await follow(a, 'Go on to submit it');
await a.waitForURL(/propose/);
await press(a, 'Check before you open it');
await a.locator('#settings', { hasText: /3 days[^]*عمر حداد/ }).waitFor();
await press(a, 'Open voting');
await a.waitForURL(/prop_\d+$/);
const [proposal, threadPath] = [a.url(), `/proposals${pathOf(a)}/comments`];
const shown = JSON.parse(await aegis('proposals', 'show', proposal.split('/').pop(), '--output', 'json'));
assert.equal(shown.method, 'plurality');
assert.deepEqual(shown.metadata.draft, { id: draft.split('/').pop(), editors: [ann.id, omar.id] });
await isOnAllNodes(draftPath, 'submitted_at');
await o.unrouteAll({ behavior: 'wait' });
await sees(o.locator('#rescued'), 'Too late.');
await examine(o, 'draft-submitted');

// Questions outlive the draft.
await isOnAllNodes(threadPath, '"open"');
await o.goto(`${proposal}/questions`);
await a.goto(`${proposal}/questions`);
await o.getByLabel('Your question or answer').fill('Who paints them?');
await press(o, 'Send');
await press(a, 'Reply');
await a.getByLabel('Your question or answer').fill('I do.');
await press(a, 'Send');
await sees(o, 'I do.');
await examine(o, 'questions');
assert.equal((await mailTo(address, /New comments on prop_/)).links[0], `${proposal}/questions`);
await isOnAllNodes(threadPath, 'I do.');
await a.goto(proposal);
await sees(a.locator('#questions'), 'Not signed.');
await examine(a, 'proposal-with-questions');
await a.goto(draft);
await press(a, 'Delete this draft');
await a.waitForURL(`${site}/drafts`);
await isOnAllNodes(draftPath, 'draft_deleted');
await o.goto(draft);
await sees(o, 'This draft was deleted');
await sees(o.locator('#rescued'), 'Too late.');
await o.goto(`${proposal}/questions`);
await press(o, 'Delete');
await o.getByText('Who paints them?').waitFor({ state: 'detached' });
await sees(o, 'I do.');

// During a hidden vote nobody comments, and nobody sees the supporters.
await a.getByLabel('Title of a new draft').fill('A new chair');
await press(a, 'Start a draft');
await a.waitForURL(/drafts\/d-/);
await press(a, 'Support this draft');
await sees(a, 'supports the draft');
const hidden = pathOf(a);
await isOnAllNodes(hidden, 'A new chair');
await follow(a, 'Go on to submit it');
await a.waitForURL(/propose/);
await a.getByText('More settings').click();
await a.getByLabel('Who sees the answers?').selectOption('Hidden until voting ends');
await press(a, 'Check before you open it');
await sees(a, 'nobody can change it');
await press(a, 'Open voting');
await a.waitForURL(/prop_\d+$/);
await isOnAllNodes(hidden, '"supporters":null');
await o.goto(`${a.url()}/questions`);
await sees(o, 'Nobody can comment during a hidden or secret vote');
assert(await o.locator('#comment').isHidden());
await o.goto(site + hidden);
await sees(o, 'Supporters are not shown');
await finish();
