// Asks the signer `receipts` for two tokens, of which one is refused. `seal.py` does the same.
//
//     node seal.mjs ENDPOINTS FOLDER-WITH-KEYS

import { readFileSync } from 'node:fs';
import { Client, Key } from '../../clients/js/index.js';

const [endpoints, folder] = process.argv.slice(2);
const [a, b, c] = await Promise.all(['a', 'b', 'c'].map(async (agent) => {
  const key = await Key.fromPem(readFileSync(`${folder}/${agent}.pem`, 'utf8'));
  return new Client(endpoints.split(','), agent, key);
}));
const request = { jwt: { action: { deploy: '4f2a' }, lifetime_s: 3600 } };

const refused = await a.askSigner('receipts', 'Deploy on a Friday', request);
await b.refuse(await b.read(refused.id));
console.log(await a.awaitSignature(refused.id, 120).catch((error) => error.message));

const asked = await a.askSigner('receipts', 'Deploy', request, { runSecret: 'only a knows this' });
for (const approver of [b, c]) {
  await approver.approve(await approver.read(asked.id));
}
console.log(await a.awaitSignature(asked.id, 120));
console.log(await c.awaitSignature(asked.id, 120, { signer: 'decisions' }));
