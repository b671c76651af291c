// Agents that decide with the JavaScript client, where answers are lost and nodes lie. `agents.py` does the same.
//
//     node agents.mjs ENDPOINT FOLDER-OF-AEGIS-DEV

import assert from 'node:assert';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { AegisError, Client, Key, NotApproved, Refused, Unanswered, verify } from '../../clients/js/index.js';

const [endpoint, folder] = process.argv.slice(2);
const genesis = readFileSync(`${folder}/genesis.json`, 'utf8');
const everybody = ['demo-1', 'demo-2', 'demo-3'];
const keys = await Promise.all(everybody.map((name) => Key.fromPem(readFileSync(`${folder}/${name}.pem`, 'utf8'))));

// What stands between an agent and its node: it loses as many answers to writes as it is told, and may lie. Of
// approvals it may say that they were used, and do nothing. It lists no changes of the configuration, like a node to a
// member who may not read the space `default`.
let loses = 0;
let lies = false;
let pretends = false;

async function listen(handler) {
  const server = createServer(handler).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return [server, `http://127.0.0.1:${server.address().port}`];
}

const [server, between] = await listen(async (request, response) => {
  const { method, url } = request;
  const body = method === 'POST' ? await text(request) : undefined;
  if (pretends && url.endsWith('/use')) {
    response.end('{}');
    return;
  }
  const path = url.replace('=configuration_change', '=policy_update');
  const answer = await fetch(endpoint + path, { method, body, headers: { 'content-type': 'application/json' } });
  let said = await answer.text();
  if (method === 'POST' && loses > 0) {
    loses -= 1;
    request.socket.destroy();
    return;
  }
  response.writeHead(answer.status).end(lies ? said.replaceAll('Drinks', 'Thirst') : said);
});

/** How something fails. */
async function fault(attempt) {
  try {
    return `done: ${await attempt()}`;
  } catch (error) {
    assert(error instanceof AegisError, error);
    if (error instanceof NotApproved) {
      return error.message;
    }
    return error instanceof Refused ? `Refused ${error.code}` : error.name;
  }
}

// The first node is away.
const [gone, away] = await listen();
gone.close();
const nodes = [away, between];
const agents = everybody.map((name, place) => new Client(nodes, name, keys[place], { genesis }));
const [first, second, third] = agents;

/** What comes of a proposal once everybody has voted alike. */
async function decided(id, answer) {
  for (const agent of agents) {
    loses = 1;
    await agent.vote(await agent.read(id), answer, { reason: 'Thirst', confidence: 0.75 });
  }
  return first.wait(id, 60);
}

// Whoever proposes and votes does it once, whatever is lost.
const drinks = {
  type: 'decision', title: 'Drinks', description: '', content: {}, electorate: everybody, open: true,
  method: 'ranked_choice', options: ['tea', 'milk', 'water'],
};
loses = 1;
const proposal = await first.propose(drinks, { name: 'drinks of JavaScript' });
assert.equal(proposal, await first.propose(drinks, { name: 'drinks of JavaScript' }));
assert.equal((await first.read(proposal)).document.metadata.salt.length, 32);
const hasty = new Client(nodes, 'demo-1', keys[0], { timeoutS: 0 });
const read = await hasty.read(proposal);
loses = 1;
const lost = await hasty.vote(read, 'milk').catch((error) => error);
assert(lost instanceof Unanswered, lost);
assert.equal((await hasty.send(lost.request)).vote_id, (await hasty.send(lost.request)).vote_id);
console.log("a vote by another's key:", await fault(() => new Client(between, 'demo-1', keys[1]).vote(read, 'tea')));
lies = true;
console.log('a node that lies:', await fault(() => second.read(proposal)));
lies = false;
const decision = await decided(proposal, ['tea', 'water']);
console.log('decided:', decision.document.title, decision.statement.outcome, decision.result.winner);
// One of everybody, and the one that the first has changed.
console.log('ballots:', decision.statement.ballots_count);
for await (const { vote_id: vote, voter } of second.each(`/proposals/${proposal}/votes`, 'votes')) {
  if (voter === 'demo-2') {
    console.log('counted:', await second.isCounted(vote, decision), await first.isCounted(vote, decision));
  }
}
const { votes: changed } = await first.get(`/agents/demo-1/votes?proposal=${proposal}`);
assert.deepEqual(await Promise.all(changed.map((vote) => first.isCounted(vote.vote_id, decision))), [false, true]);

// What proves it is verified without a node.
const { certificate } = decision;
assert.deepEqual((await verify(certificate, genesis)).statement, decision.statement);
console.log('a forged signature:', await fault(() => verify(certificate.replaceAll('"sig":"', '"sig":"AAAA'), genesis)));
console.log('another cluster:', await fault(() => verify(certificate, genesis.replace('dev', 'new'))));
console.log('no certificate:', await fault(() => verify(JSON.stringify(drinks), genesis)));

// A committee may be followed by another.
const { result: board } = await decided(await first.propose(drinks, { seats: 2, tie: 'undecided' }), ['milk', 'tea']);
assert.deepEqual([board.elected, board.rules.tie], [['milk', 'tea'], 'undecided']);
const rotate = { name: 'validator-2', public_key: (await Key.generate()).jwk };
const change = { type: 'configuration_change', title: 'Rotate', description: '', open: true };
await decided(await first.propose({ ...change, content: { committee: { rotate } } }), 'for');
const later = await decided(await first.propose({ ...drinks, title: 'More' }), 'milk');
console.log('by a later committee:', later.statement.outcome, await fault(() => verify(later.certificate, genesis)));

// An action that others approve, and one that they do not. One node of two does not make anybody begin twice.
const several = new Client([between, endpoint], 'demo-1', keys[0], { genesis });
for (const isLie of [false, true]) {
  const asked = await first.askApproval('Deploy', { deploy: '4f2a' }, ['demo-2', 'demo-3'], 2, 60);
  for (const agent of [second, third]) {
    const request = await agent.read(asked.id);
    assert.deepEqual(request.document.content.action, { deploy: '4f2a' });
    await agent.approve(request);
  }
  [loses, pretends] = [1, isLie];
  console.log('approved by:', (await several.awaitApproval(asked)).join(' '));
  [loses, pretends] = [0, false];
  console.log('a second use:', await fault(() => first.awaitApproval(asked)));
}
const asked = await first.askApproval('Pay', { pay: 100 }, ['demo-2', 'demo-3'], 2, 60);
await third.refuse(await third.read(asked.id), { reason: 'Too much' });
console.log('refused:', await fault(() => first.awaitApproval(asked)));
assert.equal(await first.step(await first.propose({ ...drinks, title: 'Too late' }), 'cancel'), 'cancelled');
const series = { time_zone: 'Asia/Tokyo', repeats: { every: { weeks: 1 }, times: 2 } };
const proposeWeekly = () => first.propose({ ...drinks, metadata: { aegis: series } }, { name: 'weekly.mjs' });
const weekly = await proposeWeekly();
assert.deepEqual([await proposeWeekly(), (await first.get(`/proposals/${weekly}`)).repeats.time_zone], [weekly, 'Asia/Tokyo']);
assert((await first.advice(weekly)).precedents.some(({ title }) => title === 'Drinks'));

loses = 1;
await first.act('delegate', 'POST /delegations', { to: 'demo-2', scope: 'all' });
for await (const { from } of second.each('/delegations', 'delegations')) {
  console.log('votes for:', from);
}
server.close();
