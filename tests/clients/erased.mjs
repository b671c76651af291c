// Waits for the decision on a proposal whose text was erased. `erased.py` does the same.
//
//     node erased.mjs ENDPOINTS GENESIS PROPOSAL

import { readFileSync } from 'node:fs';
import { Client } from '../../clients/js/index.js';

const [endpoints, genesis, proposal] = process.argv.slice(2);
const client = new Client(endpoints, '', undefined, { genesis: readFileSync(genesis, 'utf8') });
const decision = await client.wait(proposal, 60);
console.log(`${decision.statement.outcome}, ${decision.document ? 'readable' : 'erased'}`);
