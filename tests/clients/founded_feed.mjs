// Follows a page whose first verdict is from before the founding of the first committee.
//
// usage: founded_feed.mjs FILE

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

import { feed } from '../../clients/js/feed.js';
import { foundedBy } from '../../clients/js/foundings.js';

const { genesis, founding, page } = JSON.parse(readFileSync(process.argv[2], 'utf8'));
const founded = await foundedBy([founding], genesis);
/** @type {any} */
const nodes = { waitS: 0, first: (/** @type {any} */ ask) => ask(async () => page) };
/** @param {boolean} acceptUncertified */
const follow = (acceptUncertified) => feed(nodes, { id: 'default', genesis, founded, acceptUncertified }, '', false);

const accepting = follow(true);
assert.deepEqual([(await accepting.next()).value?.unproved, (await accepting.next()).value?.unproved], [true, false]);
await assert.rejects(follow(false).next(), /acceptUncertified/);
