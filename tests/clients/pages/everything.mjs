// A group that has one of everything, and the address of every kind of page in it. A template that is missing here fails the
// journeys that use this module.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { addAgent, addMember, aegis, createSpace, site } from './site.mjs';

const TEMPLATES = new URL('../../../src/extensions/web/templates/', import.meta.url);

export const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
export const sees = (page, text) => page.getByText(text).filter({ visible: true }).first().waitFor({ timeout: 60_000 });
export const lacks = (page, text) => page.getByText(text).filter({ visible: true }).first().waitFor({ state: 'hidden', timeout: 60_000 });
export const json = async (agent, ...words) => JSON.parse(await agent.run(...words, '--output', 'json'));

export async function eventually(attempt) {
  for (const deadline = Date.now() + 60_000; ; await setTimeout(200)) {
    try {
      return await attempt();
    } catch (error) {
      if (Date.now() > deadline) throw error;
    }
  }
}

export async function vote(page, id, answer) {
  await page.goto(`${site}/${id}`);
  await page.getByLabel(answer, { exact: true }).check();
  await press(page, 'Vote');
  await page.waitForURL(/#recorded$/);
}

// Significant decisions would otherwise take effect only after four days.
const policy = JSON.parse(await aegis('policy', 'show', 'significant', '--output', 'json'));
writeFileSync('policy.json', JSON.stringify({ ...policy, version: 2, appeal_window_s: 0, implementation_delay_s: 0 }));
await aegis('policy', 'install', 'policy.json');

export const space = await createSpace();
export const [olga, ben, cem, dora] = await Promise.all([
  addMember(space, 'Olga', { role: 'owner' }), addMember(space, 'Ben'), addAgent(space, 'Cem'), addAgent(space, 'Dora'),
]);
await aegis('space', 'role', cem.id, 'manager');
export const read = async (path) => (await olga.page.request.get(`${site}/read${path}`)).json();
export const propose = (title, ...options) => cem.run('propose', '--quiet', '--open', '--title', title, ...options);

async function approve(id) {
  await Promise.all([cem.run('vote', id, 'for'), dora.run('vote', id, 'for'), vote(olga.page, id, 'For'), vote(ben.page, id, 'For')]);
  return id;
}

const rules = { notice_days: 0, quorum_share: '1/4', quorum_members: 0, proxies: 2, weighted: false, only_noticed: false, last_call_s: 15 };
await approve(await propose('Rules', '--type', 'configuration_change', '--content', JSON.stringify({ meeting_rules: rules })));
const inAnHour = new Date(Date.now() + 3_600_000).toISOString();
const plan = async (title, chair, secretary) => (await eventually(() => (
  json(cem, 'meeting', 'create', title, 'Hall', chair.id, secretary.id, '--starts-at', new Date().toISOString(), '--ends-at', inAnHour)
))).meeting_id;
export const [running, planned, over] = [await plan('Running', cem, dora), await plan('Planned', olga, ben), await plan('Over', olga, ben)];

async function addElection(title) {
  const document = JSON.parse(await cem.run('propose', '--print', '--title', title, '--deadline', inAnHour, '--method', 'plurality', '--tie', 'undecided', '--options', 'oak', '--options', 'elm'));
  Object.assign(document.metadata.aegis, { meeting: running });
  writeFileSync('election.json', JSON.stringify(document));
  return cem.run('propose', '--quiet', '--file', 'election.json');
}
const [tied, unopened] = [await addElection('Tree'), await addElection('Hedge')];
await Promise.all([running, over].map((id) => cem.run('meeting', 'give-notice', id, '', '--agenda', 'Welcome')));
await Promise.all([cem, dora].map((agent) => agent.run('meeting', 'attend', running)));
await cem.run('meeting', 'open-vote', running, tied);
await Promise.all([cem.run('vote', tied, 'oak'), dora.run('vote', tied, 'elm')]);

const appealable = await approve(await propose('Benches'));
await olga.page.goto(`${site}/propose`);
await olga.page.getByLabel('Title').fill('Roof');
await olga.page.getByText('More settings').click();
await olga.page.locator('#category').selectOption('significant');
await olga.page.getByRole('button', { name: 'Check' }).click();
await press(olga.page, 'Open voting');
await olga.page.waitForURL(/\/prop_/);
const final = await approve(new URL(olga.page.url()).pathname.slice(1));
export const open = await propose('Lunch');
await cem.run('gate', '--need', '1', '--of', olga.id, '--title', 'Deploy', '--detach', 'ticket', '--', 'true');
const request = (await read('/approvals')).approvals[0].approval_id;
for (const path of [`meetings/${over}`, `${final}/report`]) {
  await olga.page.goto(`${site}/${path}`);
  if (path.startsWith('meetings')) await olga.page.getByText('End the meeting', { exact: true }).click();
  await olga.page.locator('form[data-step], details[open] form').getByRole('button').click();
  await sees(olga.page, /This meeting is over|What happened/);
}
await olga.page.goto(`${site}/drafts`);
await olga.page.locator('[name=title]').fill('Playground');
await olga.page.locator('[data-new-draft]').click();
await olga.page.waitForURL(/drafts\/d-/);
export const draft = new URL(olga.page.url()).pathname;
const { id: deleted } = await json(cem, 'draft', 'create', '--title', 'Gone');
await cem.run('draft', 'delete', deleted, '--yes');
await eventually(async () => assert((await read(`/proposals/${tied}`)).certified));

/** The paths of the pages by their templates. A function opens a page that answers a form. */
export const PAGES = {
  appeal: [`/${appealable}/appeal`],
  approval: [`/${request}`],
  check: [async (page) => {
    await page.goto(`${site}/propose`);
    await page.getByLabel('Title').fill('Fence');
    await page.getByRole('button', { name: 'Check' }).click();
    await sees(page, 'At least 2 people must vote.');
  }],
  cluster: ['/cluster'],
  code: ['/keys/code'],
  decisions: ['/decisions'],
  'delegate-question': [`/delegate?to=${ben.id}&scope=all`],
  delegate: ['/delegate'],
  'draft-deleted': [`/drafts/${deleted}`],
  'draft-editors': [`${draft}/editors`],
  'draft-kept': [`${draft}/kept`],
  draft: [draft],
  drafts: ['/drafts'],
  export: ['/export'],
  home: ['/'],
  invite: ['/invite'],
  join: ['/recover'],
  keys: ['/keys'],
  look: ['/look'],
  mail: ['/mail'],
  'meeting-check': ['/meetings/rules?check=yes&notice=1&last-call=30'],
  'meeting-copy': [`/meetings/${running}/copy?of=${unopened}`],
  'meeting-form': ['/meetings/plan', '/meetings/rules'],
  'meeting-lot': [`/meetings/${running}/lot?of=${tied}`],
  'meeting-minutes': [`/meetings/${over}/minutes`],
  'meeting-projector': [`/meetings/${running}/projector`],
  'meeting-proxy': [`/meetings/${running}/proxy`],
  meeting: [`/meetings/${planned}`, `/meetings/${running}`],
  meetings: ['/meetings'],
  member: [`/members/${ben.id}`],
  members: ['/members'],
  minutes: ['/minutes'],
  'new-key': [`/members/${ben.id}/new-key`],
  outcomes: ['/outcomes'],
  parameters: ['/parameters'],
  problem: ['/prop_999'],
  proposal: [`/${open}`],
  propose: ['/propose'],
  questions: [`/${open}/questions`],
  'removal-question': [`/members/${cem.id}/remove`],
  report: [`/${final}/report`],
  result: [`/${appealable}`],
  'role-question': [`/members/${cem.id}/role?role=reader`],
  search: ['/search?q=roof'],
  step: [`/${open}/cancel`],
  'voter-list': [`/${appealable}/votes`],
};

const templates = readdirSync(TEMPLATES).filter((name) => readFileSync(new URL(name, TEMPLATES), 'utf8').includes('extends "base.html"'));
assert.deepEqual(Object.keys(PAGES).map((name) => `${name}.html`).sort(), templates.sort());

export async function visit(page, template, way) {
  await (way instanceof Function ? way(page) : page.goto(site + way));
  const isProblem = await page.locator('h1').first().textContent() === 'There is nothing here that you can see';
  assert.equal(isProblem, template === 'problem', `${template}: ${way}`);
}
