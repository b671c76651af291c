// Prints the keys that the JavaScript client accepts. `weak_keys.py` does the same.

import assert from 'node:assert';
import { readFileSync } from 'node:fs';
import { Invalid } from '../../clients/js/errors.js';
import { check, fromHex, toBase64url, utf8 } from '../../clients/js/signing.js';

/** @type {{ name: string, key: string, signature: string }[]} */
const cases = JSON.parse(readFileSync(new URL('../data/weak-keys.json', import.meta.url), 'utf8'));
for (const { name, key, signature } of cases) {
  try {
    await check({ crv: 'Ed25519', kty: 'OKP', x: toBase64url(fromHex(key)) }, fromHex(signature), utf8('aegis'));
    console.log(name);
  } catch (error) {
    assert(error instanceof Invalid, name);
  }
}
