// Votes with the JavaScript client in a secret election with two choices. `limited.py` does the same.
//
//     node limited.mjs ENDPOINT GENESIS AGENT KEY PROPOSAL

import assert from 'node:assert';
import { readFileSync } from 'node:fs';
import { Client, Key } from '../../clients/js/index.js';

const [endpoint, genesis, agent, key, id] = process.argv.slice(2);
const client = new Client(endpoint, agent, await Key.fromPem(readFileSync(key, 'utf8')), { genesis: readFileSync(genesis, 'utf8') });
const proposal = await client.read(id);
await assert.rejects(client.vote(proposal, ['ann', 'ben', 'cem'], { secret: true }), /at most 2/);
console.log((await client.vote(proposal, ['ann', 'cem'], { secret: true })).id.replace(/_\d+$/, ''));
