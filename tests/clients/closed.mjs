// Uses a closed cluster with keys alone. `closed.py` does the same.
//
//     node closed.mjs ENDPOINTS GENESIS KEY-OF-A1 KEY-OF-A2

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { Client, Drafts, Key, Unencrypted, follow } from '../../clients/js/index.js';

const [endpoints] = process.argv.slice(2);
const [genesis, ...pems] = process.argv.slice(3).map((file) => readFileSync(file, 'utf8'));
const keys = await Promise.all(pems.map((pem) => Key.fromPem(pem)));
const [one, two] = keys.map((key, at) => new Client(endpoints, `a${at + 1}`, key, { genesis }));

await assert.rejects(new Client(endpoints).get('/proposals'), { code: 'unauthenticated' });
assert.ok((await new Client(endpoints, 'a1', keys[0]).get('/status')).leader);

const election = {
  title: 'Chair', description: 'Chair', type: 'decision', content: {}, open: true, method: 'plurality', options: ['zimmer', 'adler'],
};
for (const [tie, outcome] of [[undefined, 'no_consensus'], ['by_id', 'approved']]) {
  const proposal = await one.propose(election, { tie });
  await one.vote(await one.read(proposal), 'zimmer');
  await two.vote(await two.read(proposal), 'adler');
  assert.equal((await one.wait(proposal, 60)).statement.outcome, outcome, tie);
}

const events = follow(endpoints, { agent: 'a2', key: keys[1], from: '0.0' });
assert.ok((await events.next()).value.type);
await events.return();

const elsewhere = 'http://node.invalid:8003';
assert.throws(() => new Client(elsewhere, '', undefined, { token: 'secret' }), /AEGIS_PLAIN_HTTP=node.invalid/);
await assert.rejects(new Client(`${endpoints},${elsewhere}`, 'a1', keys[0]).get('/status'), Unencrypted);
await assert.rejects(follow(elsewhere, { token: 'secret' }).next(), Unencrypted);
assert.throws(() => new Drafts(elsewhere, 'a1', keys[0]), Unencrypted);
assert.ok(new Client(elsewhere, '', undefined, { token: 'secret', plainHttp: ['node.invalid'] }));
