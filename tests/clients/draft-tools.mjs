// Two models write a proposal together through `aegis mcp`.
//
//     node draft-tools.mjs AEGIS ENDPOINT FOLDER-OF-AEGIS-DEV

import assert from 'node:assert';
import { connect } from './model.mjs';

const [aegis, endpoint, folder] = process.argv.slice(2);
const model = (name) => connect(aegis, ['--endpoint', endpoint, '--agent', name, '--key', `${folder}/${name}.pem`, '--may-draft']);
const [owner, other] = await Promise.all([model('demo-1'), model('demo-2')]);
const call = async (who, tool, given) => {
  const answer = await who.ask(tool, given);
  assert(!answer.error, `${JSON.stringify(given)}: ${answer.error}`);
  return answer;
};

const { id, version } = await call(owner, 'change_draft', { action: 'create', title: 'Lunch', text: 'Eat at noon.' });
const change = (who, action, given) => call(who, 'change_draft', { action, id, ...given });
assert.match((await other.ask('change_draft', { action: 'edit', id, old: 'noon', text: 'one' })).error, /suggest/);
const suggested = await change(other, 'suggest', { old: 'at noon', text: 'at one' });
await change(owner, 'edit', { old: 'Eat', text: 'We eat' });
assert.deepEqual((await call(owner, 'read_draft', { id })).suggestions[0].changes, [{ old: 'noon', new: 'one' }]);
await change(owner, 'accept', { item: suggested.id });
await change(other, 'support');
assert.match((await owner.ask('change_draft', { action: 'submit', id, version })).error, /read it again/);
const read = await call(owner, 'read_draft', { id });
assert.deepEqual([read.text, read.supporters], ['We eat at one.', ['demo-2']]);
const proposal = (await change(owner, 'submit', { version: read.version })).proposal_id;
await change(other, 'comment', { id: proposal, text: 'Where?' });
assert.equal((await call(owner, 'read_draft', { id: proposal })).comments[0].text, 'Where?');

await call(owner, 'shared', { action: 'add', name: 'meals', value: 2, type: 'g_counter' });
assert.equal((await call(other, 'shared', { action: 'add', name: 'meals', value: '3' })).value, 5);
await Promise.all([owner.close(), other.close()]);
