// A model's approvals, where something is in the way: refusals, restarts, nodes that are away, arguments as text.
//
//     node approvals.mjs AEGIS ENDPOINT FOLDER-OF-AEGIS-DEV

import assert from 'node:assert';
import { createServer, connect as dial } from 'node:net';
import { connect } from './model.mjs';

const [aegis, endpoint, folder] = process.argv.slice(2);

/** Programs for models start their servers in `/`. */
const agent = (name, nodes, ...flags) => {
  const args = ['--endpoint', nodes, '--agent', name, '--key', `${folder}/${name}.pem`, '--genesis', 'genesis.json'];
  return connect(aegis, [...args, ...flags], '/');
};
const says = (answer, text) => assert(answer.error?.includes(text), JSON.stringify(answer));

// No node answers at first: a forwarder takes its place, and begins later.
const forwarder = createServer((from) => {
  const to = dial(Number(new URL(endpoint).port), '127.0.0.1');
  from.pipe(to).pipe(from);
  from.on('error', () => to.destroy());
  to.on('error', () => from.destroy());
});
const listen = (port) => new Promise((resolve) => forwarder.listen(port, '127.0.0.1', resolve));
await listen(0);
const { port } = forwarder.address();
await new Promise((resolve) => forwarder.close(resolve));
const early = await agent('demo-1', `http://127.0.0.1:${port}`);
assert((await early.client.listTools()).tools.length > 0);
says(await early.ask('what_needs_me'), 'no node can be reached');
await listen(port);
assert.deepEqual((await early.ask('what_needs_me')).approvals, []);

// Models write numbers and objects as text, and are told what they got wrong.
const one = await agent('demo-1', endpoint);
const two = await agent('demo-2', endpoint, '--may-approve');
const request = { title: 'Deploy', action: '{"deploy": "4f2a"}', approvers: 'demo-2, demo-3', need: '1' };
says(await one.ask('request_approval', { ...request, need: 'both' }), '`need` must be a whole number');
says(await one.ask('request_approval', { ...request, need: 3 }), '`need` is 3, but `approvers` names 2');
says(await one.ask('request_approval', { ...request, whom: 'demo-2' }), 'there is no argument `whom`');
const ask = async () => (await one.ask('request_approval', request)).proposal_id;

// Nobody approves what it has not read, and a refusal is told as one.
const refused = await ask();
says(await two.ask('answer_approval', { id: refused, approve: true }), 'look_up');
assert.equal((await one.ask('wait_for_decision', { id: refused, seconds: 0 })).approved, false);
assert.equal((await two.ask('look_up', { id: refused })).status, 'pending');
await two.ask('answer_approval', { id: refused, approve: 'false', reason: 'Not on a Friday' });
const three = await agent('demo-3', endpoint, '--may-approve');
await three.ask('what_needs_me');
await three.ask('answer_approval', { id: refused, approve: false });
const answer = await one.ask('wait_for_decision', { id: refused, seconds: 30 });
assert(answer.decided && answer.approved === false, JSON.stringify(answer));
assert.deepEqual(answer.refused_by, [{ id: 'demo-2', reason: 'Not on a Friday' }, { id: 'demo-3' }]);
says(await one.ask('use_approval', { id: refused }), 'is refused');

// Whoever asked can use an approval after a restart, and nobody else can.
const approved = await ask();
const { advice } = await two.ask('look_up', { id: approved });
assert(advice.includes(`warning: The similar ${refused} was rejected in the last 30 days.`), String(advice));
await two.ask('answer_approval', { id: approved, approve: true });
await one.close();
const again = await agent('demo-1', endpoint);
assert((await again.ask('wait_for_decision', { id: approved, seconds: 30 })).approved);
says(await two.ask('use_approval', { id: approved }), 'you have not requested');
assert.deepEqual(await again.ask('use_approval', { id: approved }), { go: true, action: { deploy: '4f2a' } });
says(await again.ask('use_approval', { id: approved }), 'is used');

assert.equal((await again.ask('wait_for_decision', { id: approved })).used, true);

// In strict mode a model sends every argument. A repeat with a name asks nobody again, and one without gets a remark.
const strict = await agent('demo-1', endpoint, '--strict-schemas');
const { inputSchema } = (await strict.client.listTools()).tools[0];
const all = {
  title: 'Pay', reason: '', action: { what: 'pay', details_json: '{"cents": 5}' }, approvers: ['demo-2'], rule: '', need: 0,
  within: 0, name: 'call-7',
};
assert.deepEqual([inputSchema.required, inputSchema.additionalProperties], [Object.keys(all).sort(), false]);
const { proposal_id: named } = await strict.ask('request_approval', all);
assert.deepEqual((await strict.ask('look_up', { id: named })).action, { what: 'pay', cents: 5 });
assert.equal((await strict.ask('request_approval', all)).proposal_id, named);
says(await strict.ask('request_approval', { ...all, action: { what: 'pay', details_json: '' } }), 'another action');
assert.match((await strict.ask('request_approval', { ...all, name: '' })).earlier, new RegExp(`^${named} asks for the same`));

// After a host has given up, later waits end in time.
const wait = (timeout) => strict.client.callTool({ name: 'wait_for_decision', arguments: { id: named, seconds: -1 } }, undefined, { timeout });
await assert.rejects(wait(4_500));
await strict.client.ping();
assert.equal((await wait(30_000)).structuredContent.written_by_others.decided, false);
assert((await strict.ask('withdraw_approval', { id: named })).withdrawn);
assert.equal((await strict.ask('wait_for_decision', { id: named })).ending, 'withdrawn');
says(await strict.ask('use_approval', { id: named }), 'is withdrawn');

await Promise.all([strict, early, again, two, three].map((agent) => agent.close()));
forwarder.close();
console.log('approvals end as they should');
