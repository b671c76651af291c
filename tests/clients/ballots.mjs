// Checks the JavaScript client with the test vectors of secret ballots. `ballots.py` does the same.

import assert from 'node:assert';
import { readFileSync } from 'node:fs';
import { Invalid } from '../../clients/js/errors.js';
import { Point, toNumber } from '../../clients/js/ristretto.js';
import { ballotCode, contextDigest, encryptBallot, encryptWithScalars, verifyBallot } from '../../clients/js/secret.js';

const SEED = Uint8Array.from(Array(16).keys());
const vectors = JSON.parse(readFileSync(new URL('../data/secret-ballots.json', import.meta.url), 'utf8'));
const groups = [vectors, vectors.with_limit, vectors.with_abstention];
const [validBallots, invalidBallots] = ['ballots', 'invalid_ballots'].map((name) => groups.flatMap((it) => it[name]));
const bytes = (hex) => Uint8Array.from(Buffer.from(hex, 'hex'));
const contextOf = ({ context: { voting_digest: votingDigest, ...context } }) => ({ votingDigest, ...context });

for (const { encoding, valid } of vectors.points) {
  const point = Point.fromHex(encoding);
  assert.equal(point?.toHex(), valid ? encoding : undefined);
}

for (const vector of validBallots) {
  const { rule, choices, ballot } = vector;
  const context = contextOf(vector);
  assert.equal(await contextDigest(context), vector.context_digest);
  const random = vector.random.map(toNumber);
  const made = await encryptWithScalars(context, rule, choices, () => random.shift());
  assert.equal(Buffer.from(made).toString('hex'), ballot);
  assert.equal(random.length, 0);
  await verifyBallot(made, context, rule, choices.length);
  await verifyBallot(await encryptBallot(context, rule, choices, SEED), context, rule, choices.length);
}

for (const vector of invalidBallots) {
  const { ballot, rule, options, reason } = vector;
  await assert.rejects(verifyBallot(bytes(ballot), contextOf(vector), rule, options), Invalid, reason);
}

const context = contextOf(vectors.ballots[0]);
for (const choices of [[], [false, false], [true, true], Array(22).fill(false)]) {
  await assert.rejects(encryptBallot(context, 'exactly_one', choices, SEED), RangeError);
}
for (const limit of [-1, 1, 3, 1_000_000]) {
  await assert.rejects(encryptBallot(context, { at_most: limit }, [true, true], SEED), RangeError);
}
for (const key of ['00'.repeat(32), '01'.repeat(32), `${context.key}00`, context.key.toUpperCase()]) {
  await assert.rejects(encryptBallot({ ...context, key }, 'any', [true], SEED), Invalid);
}

for (const { seeded } of groups) {
  const made = await encryptBallot(contextOf(seeded), seeded.rule, seeded.choices, bytes(seeded.seed.replaceAll('-', '')));
  assert.deepEqual([Buffer.from(made).toString('hex'), await ballotCode(made)], [seeded.ballot, seeded.code]);
}

console.log(validBallots.length, 'ballots are valid, and', invalidBallots.length, 'are not');
