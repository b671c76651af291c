// Owners and managers look after their space with signed requests, at two registrars that share no folder.

import assert from 'node:assert';
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { Key, readUnverified, sha256 } from '../../../clients/js/signing.js';
import { askRegistrar } from '../../../src/extensions/web/scripts/members/registrar.js';
import { aegis, binary, createSpace } from './site.mjs';

const unique = (name) => `${name}-${randomBytes(4).toString('hex')}`;
const cluster = await sha256(readFileSync(process.env.AEGIS_GENESIS));

async function startRegistrar(dir, ...options) {
  const server = spawn(binary, ['registrar', 'serve', '--listen', '127.0.0.1:0', '--dir', dir, ...options], { stdio: ['ignore', 'pipe', 'inherit'] });
  process.on('exit', () => server.kill());
  const [line] = await once(server.stdout, 'data');
  return { dir, server, url: String(line).trim().split(' ').at(-1) };
}

const [space, otherSpace] = await Promise.all([createSpace(), createSpace()]);
// A registrar that was started for one space must know the revocations of all.
const [first, second] = await Promise.all([startRegistrar(unique('first')), startRegistrar(unique('second'), '--space', otherSpace)]);
const operator = (...words) => aegis('registrar', ...words, '--dir', first.dir);
const atSecond = (link) => link.replace(first.url, second.url);
const shown = async ({ agent }) => JSON.parse(await aegis('agent', 'show', agent, '-o', 'json'));

async function join(link, file = `${unique('key')}.pem`) {
  const stdout = await aegis('-o', 'json', 'join', link, '--key', file);
  const { pair } = await Key.fromPem(readFileSync(file, 'utf8'));
  return { agent: JSON.parse(stdout).agent_id, cluster, pair, registrar: first.url, file };
}

const inviteWithRole = async (where, name, role) => join(await operator('invite', '--space', where, '--name', name, '--role', role));
const refused = (promise, pattern) => assert.rejects(promise, pattern);
const about = (asker, route, { agent }) => askRegistrar(asker, `/invitations/${route}`, { agent_id: agent });
const upload = (asker, text, confirm) => askRegistrar(asker, `/invitations/upload?confirm=${confirm}`, new Blob([text]));
const listed = async (asker, name) => (await askRegistrar(asker, '/invitations/list')).invitations.find((one) => one.name === name);

async function invite(asker, person) {
  const { people: [{ agent_id: agent, link }] } = await askRegistrar(asker, '/invitations', { people: [person], confirm: true });
  return { agent, link };
}

// One invitation makes an owner.
const owner = await inviteWithRole(space, 'Olga Ødegård', 'owner');
const manager = await inviteWithRole(space, '陈 伟', 'manager');
const neighbour = await inviteWithRole(otherSpace, 'Nia', 'owner');
assert.equal((await shown(owner)).role, 'owner');

// Uploads are read one at a time, and only after the signature was checked. The others go on meanwhile.
const { fetch } = globalThis;
async function stalledUpload(asker) {
  const stalled = {};
  await new Promise((resolve) => {
    globalThis.fetch = (url, { body, ...request }) => {
      const start = (stream) => {
        stream.enqueue(body.subarray(0, 1));
        stalled.finish = () => {
          stream.enqueue(body.subarray(1));
          stream.close();
        };
      };
      const answer = fetch(url, { ...request, body: new ReadableStream({ start }), duplex: 'half', signal: null });
      resolve();
      return answer;
    };
    stalled.outcome = upload({ ...asker, registrar: second.url }, 'Ben', false).catch((error) => error);
  });
  globalThis.fetch = fetch;
  return stalled;
}
assert.equal((await (await stalledUpload({ ...manager, agent: owner.agent })).outcome).code, 'not_signed');
const uploads = [await stalledUpload(owner), await stalledUpload(neighbour)];

// The operator's second invitation ends the first, and a revoked link fails at every registrar.
const inviteKim = () => operator('invite', '--space', space, '--id', 'kim', '--name', 'Kim');
const [wrong, right] = [await inviteKim(), await inviteKim()];
await refused(join(atSecond(wrong)), /a newer invitation/);
await operator('revoke', 'kim', '--space', space);
await refused(join(atSecond(right)), /was revoked/);
await refused(operator('revoke', owner.agent), /already been used/);
await refused(operator('revoke', 'nobody'), /was not invited/);

// A manager's invitation has the claims that released versions know, and only the manager gets its link again.
const invited = await invite(manager, { name: 'Lee, Ann' });
const [, claims] = readUnverified(invited.link.split('#')[1]);
assert.deepEqual(Object.keys(claims).sort(), ['agent_id', 'aud', 'exp', 'kid', 'name', 'type']);
assert.equal((await listed(manager, 'Lee, Ann')).link, invited.link);
assert.equal((await listed(owner, 'Lee, Ann')).link, null);
assert.equal(await listed(neighbour, 'Lee, Ann'), undefined);
await refused(about(neighbour, 'revoke', invited), { status: 404 });
await about(owner, 'revoke', invited);
await refused(join(atSecond(invited.link)), /was revoked/);
const ann = await join(atSecond((await about(manager, 'renew', invited)).link));
const { state, asked_by: askedBy } = await listed(owner, 'Lee, Ann');
assert.deepEqual([ann.agent, state, askedBy], [invited.agent, 'used', manager.agent]);
await refused(invite(ann, { name: 'A friend' }), { status: 403 });
await refused(invite({ ...ann, agent: owner.agent }, { name: 'A friend' }), { code: 'not_signed' });

// A list is shown first, gives no keys and no ids, and invites nobody twice. Only owners give weights.
const list = `Name;Id;Weight\nLee, Ann;${ann.agent};1\nДмитрий;boss;3\nمريم;;1\n`;
assert.match((await upload(manager, list, false)).problems.join(), /^Line 3: /);
await refused(upload(manager, list, true), { code: 'doubtful_rows' });
assert.deepEqual((await upload(owner, list, false)).counts, { new: 2, invited: 0, member: 1, removed: 0, mailed: 0 });
assert.equal(await listed(owner, 'مريم'), undefined);
const { people, table } = await upload(owner, list, true);
assert.deepEqual(people.map(({ link }) => Boolean(link)), [false, true, true]);
assert(table.includes(people[1].link) && !people[1].agent_id.includes('boss'));
const again = await upload(owner, list, true);
assert.deepEqual([again.counts.new, again.people[1].link], [0, people[1].link]);
await refused(about(manager, 'renew', { agent: people[1].agent_id }), { status: 403 });
const heavy = await join(people[1].link);
assert.equal((await shown(heavy)).weight, 3);
const turnedAway = await Promise.race(uploads.map((one) => one.outcome.then(() => one)));
assert.equal((await turnedAway.outcome).code, 'busy');
const served = uploads.find((one) => one !== turnedAway);
served.finish();
assert.equal((await served.outcome).counts.new, 1);
await refused(upload(owner, new Uint8Array(21 << 20), false), (error) => error.status === 413 || error instanceof TypeError);

// A signature works once, and for one body.
let sent;
globalThis.fetch = (...request) => fetch(...(sent = request));
await askRegistrar(owner, '/invitations/list');
assert.match((await (await fetch(...sent)).json()).detail, /sent before/);
globalThis.fetch = (url, request) => fetch(url, { ...request, body: 'Mallory' });
await refused(upload(owner, 'Ben', true), /not the one that was signed/);
globalThis.fetch = (url, request) => fetch(atSecond(url), request);
await refused(askRegistrar(owner, '/invitations/list'), /was signed for/);
globalThis.fetch = fetch;

// A replacement key waits, and the member can refuse it.
await refused(about(manager, 'replace-key', ann), /only owners/);
await refused(about(owner, 'replace-key', owner), /only the operator/);
await refused(about(neighbour, 'replace-key', ann), { status: 404 });
const stolen = (await about(owner, 'replace-key', ann)).link;
await refused(join(atSecond(stolen)), /two days/);
await aegis('registrar', 'revoke-invitation', ann.agent, '--agent', ann.agent, '--key', ann.file);
await refused(join(stolen), /was revoked/);
await refused(about(owner, 'replace-key', ann), /has refused/);
assert.deepEqual((await shown(ann)).more_kids, []);

// A second link replaces the first, also for the same device. Its key waits across a restart, until an operator approves it.
const phone = `${unique('phone')}.pem`;
const pending = async () => JSON.parse(await aegis('registrar', 'pending', '--dir', second.dir, '-o', 'json'));
await refused(join(atSecond((await about(owner, 'replace-key', heavy)).link), phone), /two days/);
const { kid } = (await pending()).find((one) => one.adds_key_to === heavy.agent);
const replacement = atSecond((await about(owner, 'replace-key', heavy)).link);
assert.equal((await fetch(`${second.url}/requests/${kid}`)).status, 403);
const openedAt = Math.floor(Date.now() / 1000);
await refused(join(replacement, phone), /two days/);
await refused(join(replacement), /already been used/);
assert(JSON.parse(readFileSync(`${second.dir}/${kid}.request`)).device.from >= openedAt + 2 * 86_400);
second.server.kill();
await once(second.server, 'exit');
const restarted = await startRegistrar(second.dir);
assert((await fetch(`${restarted.url}/requests/${kid}`)).ok);
const waiting = (await pending()).find((one) => one.kid === kid);
assert.equal(waiting.asked_by, owner.agent);
assert.deepEqual((await shown(heavy)).more_kids, []);
await aegis('registrar', 'approve', '--dir', second.dir, '--', kid);
assert((await fetch(`${restarted.url}/requests/${kid}`)).ok);
assert.deepEqual((await shown(heavy)).more_kids, [waiting.kid]);

// Nobody but the operator invites to `default`, and a removed manager's links fail.
const resident = await join(await operator('invite', '--name', 'Resident'));
await aegis('space', 'role', resident.agent, 'manager');
await refused(invite(resident, { name: 'A friend' }), /only the operator/);
await aegis('agent', 'remove', resident.agent);
const kept = await invite(manager, { name: 'Kept for later' });
await aegis('agent', 'remove', manager.agent);
await refused(join(kept.link), /not an owner or a manager/);
assert.equal((await listed(owner, 'Kept for later')).state, 'expired');
await refused(askRegistrar(manager, '/invitations/list'), { code: 'not_signed' });
await join((await invite(owner, { name: 'Kept for later' })).link);

// Open invitations count towards the space's limit.
await aegis('space', 'quota', otherSpace, '--members', '2');
await invite(neighbour, { name: 'The last one' });
await refused(invite(neighbour, { name: 'One too many' }), { code: 'space_full' });
process.exit();
