// Proposes in each category and in tiers, and asks a lying node about a rule. `rules.py` does the same.
//
//     node rules.mjs ENDPOINT FOLDER-OF-AEGIS-DEV ENDPOINT-OF-LIAR

import { readFileSync } from 'node:fs';
import { Client, Key } from '../../clients/js/index.js';

const [endpoint, folder, liar] = process.argv.slice(2);
const key = await Key.fromPem(readFileSync(`${folder}/demo-1.pem`, 'utf8'));
const genesis = readFileSync(`${folder}/genesis.json`, 'utf8');
const client = new Client(endpoint, 'demo-1', key);
const weighted = { type: 'decision', title: 'Close', description: '', content: {}, method: 'confidence_weighted' };

/** @type {Record<string, unknown>} */
const told = {};
for (const category of ['standard', 'significant', 'critical']) {
  const proposal = await client.get(`/proposals/${await client.propose({ ...weighted, category })}`);
  told[category] = [proposal.consensus_threshold ?? null, proposal.max_rounds ?? null];
}
const own = await client.propose({ ...weighted, consensus_threshold: 0.9 });
told.own = (await client.get(`/proposals/${own}`)).max_rounds;
await client.step(own, 'cancel');
const lower = { ...weighted, category: 'critical', consensus_threshold: 0.6 };
told.lower = await client.propose(lower).catch((error) => error.code);
const misled = new Client(liar, 'demo-1', key, { genesis });
told.liar = await misled.askApproval('Deploy', {}, [], 0, 60, { rule: 'deploy' }).catch((error) => error.constructor.name);
const roof = { type: 'decision', title: 'JavaScript', description: '', content: { amount: 1001 } };
const proposeRoof = () => client.propose(roof, { name: 'roof.mjs', holdS: 86_400, expect: 'No leaks', reviewInS: 60 });
const first = await proposeRoof();
const { category, counting, metadata } = await client.get(`/proposals/${first}`);
told.tier = [category, counting.absent, counting.hold_s];
told.review = metadata.review;
told.same = first === await proposeRoof();
const payer = new Client(endpoint, 'demo-1', key, { genesis });
told.payment = JSON.parse((await payer.askApproval('Pay', { amount: 501 }, [], 0, 60, { rule: 'pay' })).document).quorum;
console.log(JSON.stringify(told));
