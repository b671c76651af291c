// Reads parameters and verdicts from a node and from liars. `services.py` does the same.
//
//     services.mjs ENDPOINT LIARS GENESIS AGENT KEY.PEM OTHER-SPACE

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { Client, Key, follow } from '../../clients/js/index.js';

const [endpoint, liars, genesisFile, agent, keyFile, otherSpace] = process.argv.slice(2);
const [genesis, key] = [readFileSync(genesisFile, 'utf8'), await Key.fromPem(readFileSync(keyFile, 'utf8'))];
const [space] = agent.split('.');

/**
 * @param {string[]} nodes
 * @param {object} [options]
 */
const client = (nodes, options) => (
  new Client(nodes.map((node) => (node === 'honest' ? endpoint : `${liars}/${node}`)), agent, key, { genesis, ...options })
);
const aegis = client(['honest']);

/** @param {string} proposal */
async function decide(proposal) {
  await aegis.vote(await aegis.read(proposal), 'for');
  return aegis.verdict(proposal, 30);
}

/** @param {AsyncGenerator<any>} items */
const next = async (items) => (await items.next()).value;
/** @type {(items: AsyncGenerator<any>, count: number) => Promise<any[]>} */
const take = (items, count) => Promise.all(Array.from({ length: count }, () => next(items)));
/** @type {(verdicts: AsyncGenerator<any>, count: number) => Promise<string[]>} */
const ids = async (verdicts, count) => (await take(verdicts, count)).map(({ id }) => id.replace(space, 'shop'));
/** @type {(found: Promise<any>, value: unknown, version: number) => Promise<void>} */
const has = async (found, value, version) => assert.partialDeepStrictEqual(await found, { value, version });

async function parametersAreSetByVotes() {
  await assert.rejects(aegis.parameter('checkout'), { code: 'unknown_parameter' });
  const watch = aegis.watchParameter('checkout');
  const awaited = next(watch);
  const first = await aegis.proposeParameters({ checkout: 10, banner: { text: ['ä', 1.5] }, old: true });
  assert((await decide(first)).carried);
  const expected = { name: 'checkout', value: 10, version: 1, proposal: first, incarnation: '0', unproved: false };
  assert.deepEqual([await awaited, await client(['older-version']).parameter('checkout')], [expected, expected]);
  await has(aegis.parameter('banner'), { text: ['ä', 1.5] }, 1);

  const slow = await aegis.proposeParameters({ checkout: 20 });
  const fast = await aegis.proposeParameters({ checkout: 0, old: null });
  const forced = await aegis.proposeParameters({ checkout: 50 }, { overwrite: true });
  await decide(fast);
  await has(next(watch), 0, 2);
  await has(aegis.parameter('old'), null, 2);
  assert(!(await decide(slow)).carried);
  assert.partialDeepStrictEqual(await aegis.wait(slow, 30), { carried: false, conflict: fast });
  assert((await aegis.wait(fast, 30)).carried);
  await assert.rejects(aegis.verdict(slow, 0, { content: {}, space }), new RegExp(`conflicts with ${fast}`));
  await assert.rejects(aegis.proposeParameters({ banner: 1 }, { ifVersions: { checkout: 1 } }), /at version 2, not at 1/);
  await assert.rejects(aegis.proposeParameters({ banner: 1, checkout: undefined }), TypeError);
  await decide(forced);
  await has(next(watch), 50, 3);
  assert.deepEqual(await Array.fromAsync(aegis.parameters(), ({ name }) => name), ['banner', 'checkout']);
  assert.deepEqual(await Array.fromAsync(aegis.parameterHistory('checkout'), ({ value }) => value), [10, 0, 50]);
  await has(aegis.parameter('checkout', { space: otherSpace }), 77, 1);
  await assert.rejects(aegis.parameter('checkout', { space: 'other' }), /not the id of a space/);
}

async function noNodeChangesAParameter() {
  for (const lie of ['changed-leaf', 'other-name', 'other-space']) {
    await assert.rejects(client([lie]).parameter('checkout'), { name: 'Invalid' });
    await has(client([lie, 'busy', 'honest']).parameter('checkout'), 50, 3);
  }
  for (const lie of ['changed-report', 'proved-late']) {
    await has(client([lie]).parameter('checkout'), 50, 3);
  }
  await assert.rejects(client(['never-proved'], { timeoutS: 0 }).parameter('checkout'), { name: 'Undecided' });
  await assert.rejects(client(['no-proof'], { acceptUncertified: true }).parameter('checkout'), { name: 'Inconclusive' });
}

async function aClientNeverGoesBack() {
  const watched = await take(client(['older-version', 'honest']).watchParameter('checkout'), 2);
  assert.deepEqual(watched.map(({ version }) => version), [1, 3]);
  const misled = client(['newest-once']);
  await has(misled.parameter('checkout'), 50, 3);
  await assert.rejects(misled.parameter('checkout'), { name: 'Behind', message: /version 3 of checkout was read before/ });
}

async function theFeedLeavesNothingOut() {
  const [verdicts, expected] = [await take(aegis.verdicts(), 4), [1, 2, 3, 4].map((number) => `0/shop/${number}`)];
  assert.deepEqual(verdicts.map(({ carried }) => carried), [true, true, false, true]);
  assert.deepEqual(await ids(aegis.verdicts(`${verdicts[1].cursor}\n`), 2), expected.slice(2));
  for (const lie of ['left-out', 'late-start', 'changed-document', 'other-space', 'nonsense']) {
    await assert.rejects(next(client([lie]).verdicts()), { name: 'Invalid' });
    assert.deepEqual(await ids(client([lie, 'no-news', 'busy', 'honest']).verdicts(), 4), expected);
  }
  await assert.rejects(next(aegis.verdicts(verdicts[0].cursor, { space: 'default' })), /another cluster or space/);
  await assert.rejects(next(aegis.verdicts('17')), /not the cursor/);
}

async function theFeedStopsAtALoss() {
  const [first, second, third] = await take(aegis.verdicts(), 3);
  const restored = { name: 'Restored', incarnation: '7', lost: `0/${space}/2 to 0/${space}/3`, cursor: first.cursor };
  await assert.rejects(next(client(['restored']).verdicts(third.cursor)), restored);
  await assert.rejects(next(client(['set-back']).verdicts(third.cursor)), { name: 'Behind' });
  assert.deepEqual(await ids(client(['restored', 'honest']).verdicts(third.cursor), 1), ['0/shop/4']);

  const feed = client(['erased']).verdicts();
  assert.equal((await next(feed)).id, first.id);
  await assert.rejects(next(feed), { name: 'Erased', proposal: second.statement.proposal });
  assert.equal((await next(client(['erased']).verdicts(first.cursor, { allowErased: true }))).document, undefined);
  assert.deepEqual((await next(client(['erased', 'honest']).verdicts(first.cursor))).document, second.document);
}

async function theFeedWaitsForNews() {
  const news = take(aegis.verdicts(), 5);
  const { id } = await decide(await aegis.proposeParameters({ checkout: 60 }));
  const last = (await news).at(-1);
  assert.equal(last.id, id);
  await assert.rejects(next(aegis.verdicts(last.cursor, { signal: AbortSignal.timeout(50) })), { name: 'TimeoutError' });
  writeFileSync('cursor', last.cursor);
}

async function aMemberFollowsItsSpace() {
  const { statement: { proposal } } = await next(aegis.verdicts());
  for await (const event of follow(endpoint, { agent, key, proposal, from: '0.0' })) {
    assert.equal(event.type, 'proposal_created');
    break;
  }
}

await parametersAreSetByVotes();
await noNodeChangesAParameter();
await aClientNeverGoesBack();
await theFeedLeavesNothingOut();
await theFeedStopsAtALoss();
await theFeedWaitsForNews();
await aMemberFollowsItsSpace();
await decide(await aegis.proposeParameters({ banner: null }));
