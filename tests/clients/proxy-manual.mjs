// Follows the first section of docs/proxy.md with the real filesystem server. A command approves in place of the browser.
//
//     node proxy-manual.mjs AEGIS ENDPOINT FOLDER-OF-AEGIS-DEV

import assert from 'node:assert';
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { connect } from './model.mjs';

const [aegis, endpoint, dev] = process.argv.slice(2);
const here = (path) => fileURLToPath(new URL(path, import.meta.url));
const work = `${dev}/work`;
mkdirSync(work);
// The tests have installed the server already, and a program's agent stands in for the person.
symlinkSync(here('node_modules'), `${work}/node_modules`);
const page = readFileSync(here('../../docs/proxy.md'), 'utf8').split('\n## ')[1]
  .replaceAll('/tmp/aegis-dev-XXXXXX', dev).replaceAll('/home/ann/shop', work).replaceAll('demo-voter', 'demo-2');
const commands = page.replace(/```[^]*?```/g, '').split('\n')
  .filter((line) => line.startsWith('    ') && !/^ +(aegis dev|npm install|Not run)/.test(line));
const env = { ...process.env, AEGIS: aegis, AEGIS_ENDPOINT: endpoint };
execFileSync('bash', ['-ec', ['aegis() { "$AEGIS" "$@"; }', ...commands].join('\n')], { cwd: work, env, stdio: 'pipe' });

const { args } = JSON.parse(page.match(/```json([^]*?)```/)[1]).mcpServers.files;
const { client } = await connect(aegis, [...args.slice(1), '--endpoint', endpoint], '/');
const path = `${work}/files/note.txt`;
const write = () => client.callTool({ name: 'write_file', arguments: { path, content: 'Grüße\n' } });
let result = await write();
const [, id] = result.content[0].text.match(/^Not run\. (prop_\d+) waits for demo-2\. .*Tell the user/);
assert(result.isError && !existsSync(path));
execFileSync(aegis, ['approvals', 'approve', id, '--yes', '--agent', 'demo-2', '--key', `${dev}/demo-2.pem`], { env, stdio: 'pipe' });
while (result.isError) {
  assert.match(result.content[0].text, /waits for/);
  result = await write();
}
assert.equal(readFileSync(path, 'utf8'), 'Grüße\n');
const call = async (given) => (await client.callTool({ name: 'edit_file', arguments: given })).content[0].text;
assert.match(await call({ path }), /required arguments are missing: \/edits/);
const [dry] = (await call({ path, edits: [{ oldText: 'ü', newText: 'ue' }], dry_run: true })).match(/prop_\d+/);
assert.match(execFileSync(aegis, ['approval', 'show', dry], { env, encoding: 'utf8' }), /WARNING[^]*ignore[^]*\/dry_run/);
await client.close();
console.log('the file was written after its approval');
