// One table of cases for the proxy and both clients.
//
//     node guard-cases.mjs AEGIS ENDPOINT FOLDER-OF-AEGIS-DEV

import assert from 'node:assert';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { Client, Key, requiresApproval } from '../../clients/js/index.js';
import { connect } from './model.mjs';

const [aegis, node, dev] = process.argv.slice(2);
const here = (file) => fileURLToPath(new URL(file, import.meta.url));
const genesis = readFileSync(`${dev}/genesis.json`, 'utf8');
const agent = async (at, id) => new Client(at, id, await Key.fromPem(readFileSync(`${dev}/${id}.pem`, 'utf8')), { genesis });

// Counts the bytes that a guard reads.
const link = { bytes: 0 };
const relay = createServer(async (request, response) => {
  const body = request.method === 'GET' ? undefined : Buffer.concat(await request.toArray());
  const answer = await fetch(node + request.url, { method: request.method, body, headers: { 'content-type': 'application/json' } });
  const text = await answer.text();
  link.bytes += text.length;
  response.writeHead(answer.status, { 'content-type': answer.headers.get('content-type') ?? 'text/plain' }).end(text);
}).listen(0, '127.0.0.1');
await once(relay, 'listening');
const endpoint = `http://127.0.0.1:${relay.address().port}`;
const [bot, ann] = await Promise.all([agent(endpoint, 'demo-1'), agent(node, 'demo-2')]);

// Each starts afresh, makes one call, and returns all that it has said.
const GUARDS = {
  async proxy(terms, given) {
    const lines = Object.entries(terms).map(([name, value]) => `${name} = ${JSON.stringify(value)}`);
    const command = JSON.stringify([process.execPath, here('logging-server.mjs')]);
    // The server's schema names no arguments.
    const isSpelt = !terms.secret?.includes('tokn');
    writeFileSync(`${dev}/case.toml`, ['server = "bank"', `command = ${command}`, `accept_unchecked_secrets = ${isSpelt}`, '[tools.pay]', ...lines].join('\n'));
    const options = `--endpoint ${endpoint} --agent demo-1 --allow-public --accept-fewer-nodes --wait 1s`.split(' ');
    const words = ['proxy', '--policy', `${dev}/case.toml`, '--key', `${dev}/demo-1.pem`, ...options];
    if (!isSpelt) {
      return promisify(execFile)(aegis, ['mcp', ...words]).then(assert.fail, (error) => error.stderr);
    }
    const { client } = await connect(aegis, words);
    const warnings = client.transport.stderr.toArray();
    const { content } = await client.callTool({ name: 'pay', arguments: given });
    await client.close();
    return content[0].text + await warnings;
  },
  async python(terms, given, name = '') {
    const words = ['-B', here('guard-call.py'), endpoint, dev, JSON.stringify([terms, given, name])];
    const { stdout, stderr } = await promisify(execFile)('/usr/bin/python3', words, { env: { PYTHONPATH: here('../../clients/python') } });
    return stdout + stderr;
  },
  async javascript(terms, given, name) {
    const warnings = [];
    console.warn = (text) => warnings.push(text);
    const pay = requiresApproval(bot, { ...terms, tool: 'pay', acceptFewerNodes: true, waitS: 0 }, () => 'paid');
    return await pay(given, { name }).catch(String) + warnings;
  },
};

const idIn = (said) => said.match(/prop_\d+/)?.[0] ?? assert.fail(said);
const documentOf = (said) => ann.get(`/proposals/${idIn(said)}/document`);
async function answer(said, verb) {
  await ann[verb](await ann.read(idIn(said)));
  await ann.wait(idIn(said), 60);
}

const CASES = {
  async 'both spellings hide a secret, at any depth'(call) {
    for (const secret of [['token', '/auth/0/key'], ['/token', 'auth']]) {
      const asked = await call({ secret }, { token: 'hunter2', auth: [{ key: 'hunter2' }] });
      assert.doesNotMatch(JSON.stringify(await documentOf(asked)), /hunter2/);
    }
  },
  async 'a misspelt secret is named'(call) {
    assert.match(await call({ secret: ['tokn'] }, { token: 'a' }), /tokn/);
  },
  async 'a secret in another shape is refused'(call) {
    assert.match(await call({ secret: ['/auth/key'] }, { auth: '{"key": "hunter2"}' }), /must be an object/);
  },
  async 'all must approve, and the approval expires an hour after the time for answers'(call) {
    const { quorum, metadata } = await documentOf(await call({ of: ['demo-2', 'demo-3'] }));
    assert.equal(quorum, '2/2');
    assert.equal(Math.round((Date.parse(metadata.aegis.use_until) - Date.now()) / 600_000), 9);
  },
  async 'an approval runs one call'(call) {
    const asked = await call();
    await answer(asked, 'approve');
    assert.match(await call(), /^paid/);
    assert.notEqual(idIn(await call()), idIn(asked));
  },
  async 'a refusal holds, whatever the name of the call'(call) {
    await answer(await call({}, {}, crypto.randomUUID()), 'refuse');
    assert.match(await call({}, {}, crypto.randomUUID()), /refused/);
    assert.match(await call(), /refused/);
  },
  async 'a call does not read the other requests'(call) {
    await bot.askApproval('Large', { text: 'x'.repeat(40_000) }, 'demo-2', 1);
    link.bytes = 0;
    idIn(await call());
    assert(link.bytes < 40_000, `${link.bytes} bytes`);
  },
};

for (const [guard, make] of Object.entries(GUARDS)) {
  for (const [title, check] of Object.entries(CASES)) {
    console.error(`${guard}: ${title}`);
    await check((terms, given, name) => make({ of: ['demo-2'], ...terms }, { to: `${guard} ${title.length}`, ...given }, name));
  }
}
console.log('all guards follow the same rules');
process.exit();
