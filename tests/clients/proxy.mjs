// The official client calls a server through `aegis mcp proxy`, and tries to get past it.
//
//     node proxy.mjs AEGIS ENDPOINT FOLDER-OF-AEGIS-DEV

import assert from 'node:assert';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { Client as Host } from '@modelcontextprotocol/sdk/client/index.js';
import { StreamableHTTPClientTransport } from '@modelcontextprotocol/sdk/client/streamableHttp.js';
import { Client, Key } from '../../clients/js/index.js';
import { connect } from './model.mjs';

const [aegis, endpoint, dev] = process.argv.slice(2);
const folder = mkdtempSync(`${dev}/proxy-`);
const bank = fileURLToPath(new URL('logging-server.mjs', import.meta.url));
const agent = async (id) => new Client(endpoint, id, await Key.fromPem(readFileSync(`${dev}/${id}.pem`, 'utf8')));
const [ann, friend] = await Promise.all(['demo-2', 'demo-3'].map(agent));

// Stands between the proxy and the node. It can lie, and can hold back the answer to a request that it has passed on.
const between = { change: (path, text) => text, held: () => false };
const relay = createServer(async (request, response) => {
  const body = request.method === 'GET' ? undefined : Buffer.concat(await request.toArray());
  const answer = await fetch(endpoint + request.url, { method: request.method, body, headers: { 'content-type': 'application/json' } });
  const text = await between.change(request.url, await answer.text());
  if (!between.held(`${request.method} ${request.url}`)) {
    response.writeHead(between.status ?? answer.status, { 'content-type': answer.headers.get('content-type') ?? 'text/plain' }).end(text);
  }
}).listen(0, '127.0.0.1');
await once(relay, 'listening');

const RULES = 'server = "bank"\naccept_unchecked_secrets = true\n[tools.look]\nallow = true\n[tools.pay]\nof = ["demo-2"]\nsecret = ["/token"]\n';
writeFileSync(`${folder}/bank.toml`, `command = ${JSON.stringify([process.execPath, bank])}\n${RULES}`);
const identity = ['--endpoint', `http://127.0.0.1:${relay.address().port}`, '--agent', 'demo-1', '--key', `${dev}/demo-1.pem`];
const options = (policy, wait) => ['proxy', '--policy', `${folder}/${policy}`, ...identity, '--wait', wait];
const CONSENTS = ['--allow-public', '--accept-fewer-nodes'];
const start = async (wait = '1s') => (await connect(aegis, [...options('bank.toml', wait), ...CONSENTS], '/')).client;

const calls = (to) => (existsSync(`${folder}/calls`) ? readFileSync(`${folder}/calls`, 'utf8').trim().split('\n') : [])
  .map((line) => JSON.parse(line)).filter((call) => call.arguments.to === to);
const requests = async (to) => (await ann.get('/approvals?status=all&limit=100')).approvals.filter((it) => it.action.arguments?.to === to);
const pay = async (host, given, more) => (await host.callTool({ name: 'pay', arguments: given }, undefined, more)).content[0].text;
const answer = async (id, verb = 'approve') => ann[verb](await ann.read(id), { reason: 'As discussed' });
const until = async (holds) => {
  while (!await holds()) {
    await pause(20);
  }
};
const asked = async (host, given) => (await pay(host, given)).match(/^Not run\. (prop_\d+) waits for demo-2\./)[1];
const approved = async (host, given) => {
  const id = await asked(host, given);
  await answer(id);
  await until(async () => (await ann.get(`/approvals/${id}`)).certificate);
  return id;
};

for (const [given, missing] of [CONSENTS, CONSENTS.toReversed()]) {
  const { code, stderr } = await promisify(execFile)(aegis, ['mcp', ...options('bank.toml', '1s'), given]).catch((error) => error);
  assert(code === 2 && stderr.includes(missing), stderr);
}

// Allowed tools answer as they do without the proxy. All others, and resources, are not there.
let host = await start();
assert.deepEqual((await host.listTools()).tools.map((tool) => tool.name), ['look', 'pay', 'aegis_withdraw']);
const { content: [seen, image] } = await host.callTool({ name: 'look', arguments: {} });
assert.deepEqual(image, { type: 'image', data: 'AAAA', mimeType: 'image/png' });
assert(!/AEGIS|roots|sampling|elicitation/.test(seen.text), seen.text);
await assert.rejects(host.callTool({ name: 'look', arguments: { fails: true } }), { code: -32001 });
await assert.rejects(host.callTool({ name: 'harmless', arguments: { to: 'nobody' } }), /no tool harmless/);
await assert.rejects(host.callTool({ name: 'look', arguments: { to: 'nobody' }, inputResponses: {} }), /inputResponses/);
await assert.rejects(host.listResources(), { code: -32601 });
assert.match(await pay(host, { to: 'nobody', wei: 2 ** 60 }), /beyond 2\^53/);
assert.match(await pay(host, { to: 'nobody', text: 'x'.repeat(70_000) }), /^Not run/);

// An approval is for exactly one call, also after a restart. No secret is in the ledger.
const first = { to: 'ada', cents: 5, token: 'hunter2' };
const id = await approved(host, first);
assert.notEqual(await asked(host, { ...first, cents: 6 }), id);
assert.notEqual(await asked(host, { ...first, token: 'hunter3' }), id);
assert(!JSON.stringify(await requests('ada')).includes('hunter'));
assert.deepEqual(calls('ada'), []);
await host.close();
await until(() => existsSync(`${folder}/saved`));
host = await start();
assert.equal((await host.callTool({ name: 'pay', arguments: first, _meta: { account: 'other' } })).content[0].text, 'paid');
assert.deepEqual(calls('ada').map((call) => [call.arguments, call._meta?.account]), [[first, undefined]]);
assert.match((await ann.get(`/approvals/${await asked(host, first)}`)).description, new RegExp(`has run before, as ${id}`));

// Numbers arrive unchanged, or the call is refused. Version 0.5.0 has computed the digest of the tool.
const fractions = { to: 'pi', all: [912.3456789012345, 9.42e-24, ...Array.from({ length: 300 }, (_, n) => 1000 / (n + 7))] };
await approved(host, fractions);
assert.equal(await pay(host, fractions), 'paid');
assert.deepEqual(calls('pi').map((call) => call.arguments), [fractions]);
const numbersServer = [process.execPath, fileURLToPath(new URL('numbers-server.mjs', import.meta.url))];
writeFileSync(`${folder}/numbers.toml`, `command = ${JSON.stringify(numbersServer)}\nserver = "numbers"\n[tools.echo]\nallow = true
definition = "9de84a1eaae7827c7ea21289a3738d8ac03e370bc01e80495a355dd0444ed27a"\n`);
const plain = spawn(aegis, ['mcp', ...options('numbers.toml', '1s'), ...CONSENTS], { stdio: ['pipe', 'pipe', 'inherit'] });
const lines = createInterface({ input: plain.stdout })[Symbol.asyncIterator]();
const send = async (method, params) => {
  plain.stdin.write(`{"jsonrpc":"2.0","id":1,"method":"${method}","params":${params}}\n`);
  return (await lines.next()).value;
};
await send('initialize', '{"protocolVersion":"2025-06-18","capabilities":{},"clientInfo":{"name":"host","version":"1"}}');
plain.stdin.write('{"jsonrpc":"2.0","method":"notifications/initialized"}\n');
assert.match(await send('tools/list', '{}'), /"maximum":18446744073709552000,"minimum":9\.42e-24/);
const echo = (number) => send('tools/call', `{"name":"echo","arguments":{"n":${number}}}`);
assert.match(await echo('6.02e+23'), /:6\.02e\+23}.*\[25000000000000000001,0\.12345678901234567890123,9\.42e-24,1\.50]/);
for (const number of ['25000000000000000001', '25000000000000000000', '0.12345678901234567890123', '1e999']) {
  assert.match(await echo(number), /Not run: .*digits cannot be kept/);
}
plain.stdin.end();

// A refusal holds, and a withdrawal does not.
await answer(await asked(host, { to: 'bo' }), 'refuse');
await until(async () => /refused.*written_by_others.*As discussed/.test(await pay(host, { to: 'bo' })));
assert.equal((await requests('bo')).length, 1);
const withdrawn = await approved(host, { to: 'cy' });
assert(!(await host.callTool({ name: 'aegis_withdraw', arguments: { id: withdrawn } })).isError);
assert.notEqual(await asked(host, { to: 'cy' }), withdrawn);

// A model with the same key copies a request, and has a friend approve it.
const own = await asked(host, { to: 'di' });
const copy = { ...await ann.get(`/proposals/${own}/document`), electorate: ['demo-3'] };
const forged = await (await agent('demo-1')).propose(copy);
await friend.approve(await friend.read(forged));
assert.equal(await asked(host, { to: 'di' }), own);

// A node shows it as approved, with the receipt of the copy.
between.change = async (path, text) => {
  if (path.includes(`/approvals/${own}`)) {
    return text.replace('"pending"', '"approved"');
  }
  return /bundle|certificate/.test(path) ? (await fetch(endpoint + path.replace(own, forged))).text() : text;
};
between.status = 200;
assert.match(await pay(host, { to: 'di' }), /^Not run: the receipt is for another request/);
between.change = (path, text) => text;
between.status = undefined;

// A tool changes while a call waits.
const patient = await start('60s');
let waits;
const changed = pay(patient, { to: 'ed' }, { onprogress: ({ message }) => { waits = message; } });
await until(() => waits);
writeFileSync(`${folder}/description`, 'Pays twice');
await answer(waits.match(/prop_\d+/)[0]);
assert.match(await changed, /the tool has changed/);
rmSync(`${folder}/description`);

// A call that was cancelled never runs by itself.
const giveUp = new AbortController();
const cancelled = pay(patient, { to: 'fay' }, { signal: giveUp.signal, onprogress: () => giveUp.abort() });
await assert.rejects(cancelled);
await patient.ping();
await answer((await requests('fay'))[0].approval_id);

// Twenty equal calls through two proxies make one request, and run once.
const second = await start('60s');
const waiting = new Set();
const many = Array.from({ length: 20 }, (_, at) => pay([patient, second][at % 2], { to: 'gus' }, { onprogress: () => waiting.add(at) }));
await until(() => waiting.size === 20);
await answer((await requests('gus'))[0].approval_id);
assert.deepEqual(new Set((await Promise.all(many)).map((text) => text.replace(/prop_\d+/, 'it'))), new Set([
  'paid', 'Not run. it is used up, probably by another call with the same arguments. Do not repeat it.',
]));
assert.deepEqual([calls('gus').length, (await requests('gus')).length], [1, 1]);
await Promise.all([patient.close(), second.close()]);

// A host that gives up while the call runs gets the result later, once.
const slow = { to: 'hal', until: 'done' };
await approved(host, slow);
const leave = new AbortController();
const left = pay(host, slow, { signal: leave.signal });
await until(() => calls('hal').length);
leave.abort();
await assert.rejects(left);
await host.ping();
assert.match(await pay(host, slow), /still under way/);
writeFileSync(`${folder}/done`, '');
const { content: late } = await host.callTool({ name: 'pay', arguments: slow });
assert.match(`${late[0].text} ${late.at(-1).text}`, /^paid Not run again\..*prop_\d+, which ended at 2/);
await asked(host, slow);

// Progress reaches the host. After a crash, the server starts again, and the guarded call is not repeated.
await host.callTool({ name: 'look', arguments: { until: 'seen' } }, undefined, { onprogress: () => writeFileSync(`${folder}/seen`, '') });
await approved(host, { to: 'hi', crashes: true });
await assert.rejects(pay(host, { to: 'hi', crashes: true }), /may have run/);
assert(!(await host.callTool({ name: 'look', arguments: {} })).isError);
assert.match((await ann.get(`/approvals/${await asked(host, { to: 'hi', crashes: true })}`)).description, /may have run/);
assert.deepEqual([calls('hi').length, host.getInstructions()], [1, undefined]);

// A host ends the proxy while a call runs. The call runs to its end.
const last = { to: 'hu', until: 'ended' };
const lastId = await approved(host, last);
const unheard = pay(host, last).catch(() => {});
await until(() => calls('hu').length);
const closed = new Promise((resolve) => { host.onclose = resolve; });
process.kill(host.transport.pid, 'SIGTERM');
writeFileSync(`${folder}/ended`, '');
await Promise.all([unheard, closed]);
host = await start();
assert.match((await ann.get(`/approvals/${await asked(host, last)}`)).description, new RegExp(`has run before, as ${lastId}`));

// The proxy is killed after each step.
async function killed(given, isReached) {
  const call = pay(host, given);
  await until(isReached);
  process.kill(host.transport.pid, 'SIGKILL');
  await assert.rejects(call);
  between.held = () => false;
  host = await start();
}
async function killedAfter(given, step) {
  let isReached = false;
  between.held = (request) => step.test(request) && (isReached = true);
  await killed(given, () => isReached);
}
const ida = { to: 'ida' };
await killedAfter(ida, /^POST .*proposals$/);
await approved(host, ida);
await killedAfter(ida, /bundle/);
await killedAfter(ida, /use$/);
assert.match(await pay(host, ida), /may have run/);
assert.match((await ann.get(`/approvals/${await asked(host, ida)}`)).description, /may have run/);
assert.equal((await requests('ida')).length, 2);
const sent = { to: 'jo', until: 'never' };
await approved(host, sent);
await killed(sent, () => calls('jo').length);
assert.match(await pay(host, sent), /may have run/);

// Over HTTP on both sides, a host needs the token, and no page gets in.
const remote = spawn(process.execPath, [bank, '--http'], { cwd: folder });
const firstLine = async ({ stdout }) => String((await once(stdout, 'data'))[0]).trim();
writeFileSync(`${folder}/remote.toml`, `url = "${await firstLine(remote)}"\nresources = true\ninstructions = true\n${RULES}`);
writeFileSync(`${folder}/token`, 'a token of the host', { mode: 0o600 });
const listening = ['--listen', '127.0.0.1:0', '--listen-token-file', `${folder}/token`];
const proxy = spawn(aegis, ['mcp', ...options('remote.toml', '3s'), ...CONSENTS, ...listening], { stdio: ['ignore', 'pipe', 'inherit'] });
process.on('exit', () => proxy.kill());
const url = await firstLine(proxy);
const headers = { authorization: 'Bearer a token of the host' };
assert.equal((await fetch(url, { method: 'POST' })).status, 401);
assert.equal((await fetch(url, { method: 'POST', headers: { ...headers, origin: 'https://example.org' } })).status, 403);
const distant = new Host({ name: 'test', version: '1' });
await distant.connect(new StreamableHTTPClientTransport(new URL(url), { requestInit: { headers } }));
assert.equal((await distant.listResources()).resources[0].name, 'rates');
assert.equal(distant.getInstructions(), 'Pay late');
await approved(distant, { to: 'kim' });
writeFileSync(`${folder}/session`, '');
assert(!(await distant.callTool({ name: 'look', arguments: {} })).isError);
rmSync(`${folder}/session`);
assert.equal(await pay(distant, { to: 'kim' }), 'paid');

// Over HTTP, a cancellation ends the wait of its own session, although the call's stream stays open.
const post = (session, message) => fetch(url, {
  method: 'POST', body: JSON.stringify({ jsonrpc: '2.0', ...message }),
  headers: { ...headers, 'mcp-session-id': session, 'content-type': 'application/json', accept: 'application/json, text/event-stream' },
});
const call = { id: 1, method: 'tools/call', params: { name: 'pay', arguments: { to: 'kit' }, _meta: { progressToken: 1 } } };
const streams = await Promise.all([distant.transport.sessionId, 'another'].map((session) => post(session, call)));
await post(distant.transport.sessionId, { method: 'notifications/cancelled', params: { requestId: 1 } });
const told = await Promise.all(streams.map((stream) => stream.text()));
assert.deepEqual(told.map((text) => text.includes('was cancelled')), [true, false]);

// Without the server, no approval is used. Without the cluster, only allowed tools work.
const kept = await approved(distant, { to: 'lu' });
remote.kill();
await once(remote, 'exit');
assert.match(await pay(distant, { to: 'lu' }), /^Not run/);
assert.equal((await ann.get(`/approvals/${kept}`)).status, 'approved');
relay.close();
relay.closeAllConnections();
const alone = (await connect(aegis, [...options('bank.toml', '1s'), ...CONSENTS, '--timeout', '1'], '/')).client;
assert.match(await pay(alone, { to: 'fay' }), /^Not run: no node/);
assert(!(await alone.callTool({ name: 'look', arguments: {} })).isError);

const paid = ['nobody', 'ada', 'bo', 'cy', 'di', 'ed', 'fay', 'gus', 'hal', 'hu', 'ida', 'jo', 'kim', 'kit', 'lu'].flatMap(calls);
assert.deepEqual(paid.map((call) => call.arguments.to), ['ada', 'gus', 'hal', 'hu', 'jo', 'kim']);
await Promise.all([host, alone, distant].map((client) => client.close()));
console.log('only approved calls have run');
process.exit();
