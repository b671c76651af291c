// Prints `yes`, `other` or `invalid` for each case in a list of verdicts and expectations.
//
// usage: verdicts.mjs CASES

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

import { Inconclusive, Invalid, OtherDecision, verify } from '../../clients/js/index.js';

/** @param {string} path */
const read = (path) => readFileSync(path, 'utf8');

/** @param {Record<string, any>} given */
async function judge(given) {
  const { file, genesis, content, space, rule, action, target } = given;
  const foundings = given.accept_founding ? [read(given.accept_founding)] : [];
  try {
    const verdict = await verify(read(file), read(genesis), {
      content, space, rule, ruleVersion: given.rule_version, action, target, foundings, acceptUncertified: given.accept_uncertified,
    });
    assert(verdict.final && verdict.carried === (rule === undefined));
    return 'yes';
  } catch (error) {
    if (error instanceof OtherDecision) {
      return 'other';
    }
    if (error instanceof Invalid || error instanceof Inconclusive) {
      return 'invalid';
    }
    throw error;
  }
}

const cases = JSON.parse(read(process.argv[2]));
const [yes] = cases;
await assert.rejects(verify(read(yes.file), read(yes.genesis), { content: { deploy: undefined } }), TypeError);
await assert.rejects(verify(read(yes.file), read(yes.genesis), { content: {} }), { message: `prop_3 has another content: ${yes.content}` });

for (const given of cases) {
  console.log(await judge(given));
}
