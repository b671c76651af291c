// Asks panels of the space `lab`, and one under the policy `standard`. `panel.py` does the same.
//
//     node panel.mjs ENDPOINT
//
// The working folder is that of `aegis dev`, with the keys of five agents and an oracle.

import { readFileSync } from 'node:fs';
import { Client, Key, askPanel, giveTruth } from '../../clients/js/index.js';

const [endpoint] = process.argv.slice(2);
const genesis = readFileSync('genesis.json', 'utf8');
const lab = (await new Client(endpoint).get('/spaces/lab')).id;
const client = async (agent, key) => new Client(endpoint, agent, await Key.fromPem(readFileSync(`${key}.pem`, 'utf8')), { genesis });
const agents = await Promise.all([1, 2, 3, 4, 5].map((n) => client(`${lab}.agent-${n}`, n)));
const oracle = await client(`${lab}.agent-6`, 6);
const demos = await Promise.all([1, 2, 3].map((n) => client(`demo-${n}`, `demo-${n}`)));

const say = (answer, count) => Array(count).fill(() => ({ answer, reason: 'It is {tested}.' }));
const listens = async ({ others }) => (others.some(({ reply }) => reply.reason?.includes('tested')) ? 'for' : 'against');
const fails = () => { throw new Error('out of order'); };

async function told(clients, callbacks, roundS, truth, more) {
  const decided = await askPanel(callbacks.map((callback, at) => [clients[at], callback]), 'Deploy?', roundS, more);
  return {
    answer: decided.answer ?? null, rounds: decided.turns.at(-1).round, carried: decided.decision.carried,
    failed: decided.failures.map(({ agent }) => agent.split('.').at(-1)),
    learned: truth && await giveTruth(oracle, decided.id, truth),
  };
}

console.log(JSON.stringify({
  persuaded: await told(agents, [...say('for', 3), listens, listens], 60, 'for'),
  troubled: await told(agents, [...say('against', 3), fails, () => new Promise(() => {})], 5, 'against'),
  options: await told(agents, [...say('tea', 3), ...say('milk', 2)], 60, 'milk', { options: ['milk', 'tea'] }),
  some: await told(agents, say('for', 3), 60, 'for'),
  standard: await told(demos, [...say('for', 1), () => undefined, ...say('perhaps', 1)], 5),
}));
