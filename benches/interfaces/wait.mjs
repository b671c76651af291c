// Waits for each proposal whose id is on standard input, and then prints a byte.

import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';

import { Client } from '../../clients/js/index.js';

const [endpoint, genesis] = process.argv.slice(2);
const client = new Client(endpoint, '', undefined, { genesis: readFileSync(genesis, 'utf8') });
for await (const proposal of createInterface({ input: process.stdin })) {
  await client.wait(proposal, 30);
  process.stdout.write('.');
}
