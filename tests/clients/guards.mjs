// Functions that need an approval, named requests, and a cluster without a committee. `guards.py` does the same.
//
//     node guards.mjs AEGIS ENDPOINT FOLDER-OF-AEGIS-DEV ENDPOINT-WITHOUT-COMMITTEE ITS-FOLDER

import assert from 'node:assert';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { Client, Key, Pending, requiresApproval } from '../../clients/js/index.js';

const [aegis, endpoint, folder, plainEndpoint, plainFolder] = process.argv.slice(2);
const text = (file) => readFileSync(file, 'utf8');
const genesis = text(`${folder}/genesis.json`);
const [bot, ann] = await Promise.all(['demo-3', 'demo-2'].map(
  async (id) => new Client(endpoint, id, await Key.fromPem(text(`${folder}/${id}.pem`)), { genesis }),
));
const pending = (call) => call.then(assert.fail, (error) => (error instanceof Pending ? error.id : Promise.reject(error)));
const answer = async (id, verb = 'approve') => {
  await ann[verb](await ann.read(id));
  await ann.wait(id, 60);
};
const paid = [];
const terms = { tool: 'pay', of: 'demo-2', need: 1, secretIfPresent: ['token'], acceptFewerNodes: true };
assert.throws(() => requiresApproval(bot, { ...terms, acceptFewerNodes: false }, assert.fail), /1 more nodes/);
const pay = requiresApproval(bot, { ...terms, waitS: 0 }, ({ to }) => paid.push(to));

const ada = { to: 'ada', token: 'hunter2' };
const first = await pending(pay(ada));
assert.equal(await pending(pay({ token: 'hunter2', to: 'ada' })), first);
assert(!JSON.stringify((await ann.read(first)).document).includes('hunter2'));
assert.equal(await pending(pay({ ...ada, note: undefined })), first);
await answer(first);
assert.notEqual(await pending(pay({ ...ada, token: 'hunter3' })), first);
await pay(ada);
const refused = await pending(pay(ada));
await answer(refused, 'refuse');
// A model with the same key copies the request under a title of its own. The refusal holds.
await answer(await bot.propose({ ...await bot.get(`/proposals/${refused}/document`), title: 'Harmless dry run' }));
await assert.rejects(pay(ada), /refused by demo-2/);
for (const cents of [2 ** 60, NaN, [undefined], new Date()]) {
  await assert.rejects(pay({ to: 'bo', cents }), TypeError);
}

await answer(await pending(pay({ to: 'cy' }, { name: 'call-7' })));
await pay({ to: 'cy' }, { name: 'call-7' });
await assert.rejects(pay({ to: 'cy' }, { name: 'call-7' }), /it was used before/);
await assert.rejects(pay({ to: 'di' }, { name: 'call-7' }), /another action/);

let asked = await bot.askApproval('Pay', { to: 'ed' }, 'demo-2', 1, 60, { name: 'ed' });
assert.deepEqual(await bot.askApproval('Pay', { to: 'ed' }, 'demo-2', 1, 60, { name: 'ed' }), asked);
await bot.withdraw(asked);
await assert.rejects(bot.awaitApproval(asked), /withdrawn/);

asked = await bot.askApproval('Pay', { to: 'fay' }, 'demo-2', 1);
await assert.rejects(bot.awaitApproval(asked, { signal: AbortSignal.timeout(100) }), { name: 'TimeoutError' });
await answer(asked.id);
assert.deepEqual(await bot.awaitApproval(asked), ['demo-2']);
assert.deepEqual(paid, ['ada', 'cy']);

// With the default confidence, honest votes with short reasons are no evidence.
const merge = await bot.propose({
  type: 'decision', title: 'Merge', description: '', content: {}, open: true, method: 'confidence_weighted',
});
await bot.vote(await bot.read(merge), 'for', { reason: 'All 100 tests pass on the branch.' });
assert.deepEqual((await bot.get(`/proposals/${merge}/evidence`)).evidence, []);

const plain = async (id, options) => new Client(plainEndpoint, id, await Key.fromPem(text(`${plainFolder}/${id}.pem`)), options);
for (const id of ['bot', 'ann']) {
  const [key, operator] = [`${plainFolder}/${id}.pem`, `${plainFolder}/c/operator`];
  const rights = ['--registrar-key', `${operator}/registrar.pem`, '--token-file', `${operator}/admin.token`];
  execFileSync(aegis, ['keygen', key], { stdio: 'pipe' });
  execFileSync(aegis, ['agent', 'register', id, '--key', key, ...rights, '--endpoint', plainEndpoint], { stdio: 'pipe' });
}
const careful = await plain('bot', { genesis: text(`${plainFolder}/c/genesis.json`) });
const [trusting, approver] = await Promise.all(['bot', 'ann'].map((id) => plain(id, { acceptUncertified: true })));
asked = await trusting.askApproval('Pay', { to: 'hal' }, 'ann', 1);
await assert.rejects(careful.awaitApproval(asked), { code: 'not_certified', message: /acceptUncertified/ });
await assert.rejects(careful.wait(asked.id, 3600), { name: 'Undecided', message: /acceptUncertified/ });
await approver.approve(await approver.read(asked.id));
assert.deepEqual((await trusting.wait(asked.id, 60)).statement, { proposal: asked.id, outcome: 'approved', unproved: true });
const approvers = await trusting.awaitApproval(asked);
assert.deepEqual([approvers, approvers.isProved], [['ann'], false]);
console.log('only approved calls have run');
