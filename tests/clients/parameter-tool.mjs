// A model reads and proposes the parameter `banner`, which is 4711 at version 1. Like a strict mode, it sends every argument.
//
//     node parameter-tool.mjs AEGIS ENDPOINT GENESIS AGENT KEY

import assert from 'node:assert';
import { connect } from './model.mjs';

const [aegis, endpoint, genesis, agent, key] = process.argv.slice(2);
const { ask, close } = await connect(aegis, ['--endpoint', endpoint, '--genesis', genesis, '--agent', agent, '--key', key]);
const banner = (given) => ask('parameter', { name: 'banner', value_json: '', if_version: -1, page: '', ...given });
const propose = (version) => banner({ action: 'propose', value_json: '10', if_version: version });

assert.partialDeepStrictEqual(await banner({ action: 'get' }), { value: 4711, version: 1, verified: true });
assert.match((await propose(0)).error, /at version 1, not at 0/);
for (const version of [1, -1, '-1']) {
  const answer = await propose(version);
  assert(answer.proposal_id, JSON.stringify(answer));
}
await close();
