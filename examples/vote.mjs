#!/usr/bin/env node
// Casts a ballot with the client in clients/js.
//
//     vote.mjs http://127.0.0.1:8003 prop_1 demo-1 demo-1.pem for

import { readFileSync } from 'node:fs';
import { Client, Key } from '../clients/js/index.js';

const [endpoint, proposal, agent, keyFile, choice] = process.argv.slice(2);
if (!choice) {
  console.error('vote.mjs ENDPOINT PROPOSAL AGENT KEY.PEM for|against|abstain');
  process.exit(2);
}
try {
  const aegis = new Client(endpoint, agent, await Key.fromPem(readFileSync(keyFile, 'utf8')));
  const read = await aegis.read(proposal);
  console.error(read.document.title);
  console.log(await aegis.vote(read, choice, { confidence: 0.9 }), 'recorded');
} catch (error) {
  console.error(error.message);
  process.exit(1);
}
