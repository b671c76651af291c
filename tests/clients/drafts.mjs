// Two agents write a proposal together, and share some state. `drafts.py` does the same.
//
//     node drafts.mjs ENDPOINT FOLDER-OF-AEGIS-DEV

import assert from 'node:assert';
import { readFileSync } from 'node:fs';
import { Client, Drafts, Key, SharedState } from '../../clients/js/index.js';

const [endpoint, folder] = process.argv.slice(2);
const keyOf = (name) => Key.fromPem(readFileSync(`${folder}/${name}.pem`, 'utf8'));
const owner = new Drafts(endpoint, 'demo-1', await keyOf('demo-1'));
const other = new Drafts(endpoint, 'demo-2', await keyOf('demo-2'));
const say = (...words) => console.log(words.join(' '));

let draft = await owner.create('Drinks', 'Buy 🍵 for two.', { options: ['Tea', 'Café'], method: 'plurality' });
const { id } = draft;
await other.edit(draft, 'Buy nothing.').catch((refused) => say('a member edits:', refused.status));
await owner.accept(id, await other.suggest(draft, 'Buy 🍵 for three.', { note: 'Cy comes too' }));
await owner.reject(id, await other.suggest(draft, 'Sell 🍵 for two.'));
await owner.changeEditors(id, { add: ['demo-2'] });
say('merged:', (await other.edit(draft, 'Order 🍵 for two.')).text);
await owner.changeSettings(id, { periodS: 7200 });
await other.support(id);
await other.keep(id, 'First');
await other.deleteComment(id, await other.comment(id, 'Oops'));
draft = await owner.read(id, { after: draft.version });
say('supporters:', ...draft.supporters, 'kept:', (await owner.kept(id))[0].name, 'comments:', (await owner.comments(id)).length);

const proposal = await owner.submit(draft, { open: true });
const { document } = await new Client(endpoint).read(proposal);
say('proposed:', document.description, ...document.content.alternatives, document.voting_period_s);
say('submitted once:', await owner.submit(draft, { open: true }) === proposal);
await other.comment(proposal, 'When?');
assert((await other.all()).some((listed) => listed.id === id));
await owner.delete(id);
say('thread:', (await owner.comments(proposal))[0].text);

const shared = new SharedState(endpoint, 'demo-1', await keyOf('demo-1'));
await shared.create('stock', 'pn_counter');
await shared.create('online', 'or_set');
await shared.create('plan', 'lww_register');
await shared.increment('stock', 5);
await shared.add('online', 'ada');
await shared.add('online', 'ben');
await shared.set('plan', { batch: 20 });
say('shared:', await shared.increment('stock', -2), ...await shared.remove('online', 'ada'), (await shared.get('plan')).batch);
await Promise.all((await shared.all()).map((listed) => shared.delete(listed.name)));
