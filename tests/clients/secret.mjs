// An agent that votes in a secret vote with the JavaScript client. `secret.py` does the same.
//
//     node secret.mjs ENDPOINT GENESIS AGENT KEY PROPOSAL

import assert from 'node:assert';
import { readFileSync } from 'node:fs';
import { Client, Invalid, Key, Mismatch } from '../../clients/js/index.js';

const [endpoint, genesisFile, agent, keyFile, id] = process.argv.slice(2);
const genesis = readFileSync(genesisFile, 'utf8');
const key = await Key.fromPem(readFileSync(keyFile, 'utf8'));

/** A client of a node whose answers with the key of the vote are changed. */
function clientOf(change, options = { genesis }) {
  const answer = async (url, request) => {
    const response = await fetch(url, request);
    const text = await response.text();
    const changed = url.endsWith('/secret-ballot') ? JSON.stringify(change(JSON.parse(text))) : text;
    return new Response(changed, response);
  };
  return new Client(endpoint, agent, key, { ...options, fetch: answer });
}

const honest = clientOf((answer) => answer);
const proposal = await honest.read(id);
const own = proposal.terms.joint_key;

// A node that names a key of its own, or hides that the vote is secret, gets no ballot.
const withoutSignatures = clientOf((answer) => ({
  ...answer, key_certificate: { ...answer.key_certificate, confirmations: {} },
}));
const withOneSigner = clientOf((answer) => {
  const [signature] = Object.values(answer.key_certificate.confirmations);
  const confirmations = { 0: signature, 1: signature, 2: signature, 3: signature };
  return { ...answer, key_certificate: { ...answer.key_certificate, confirmations } };
});
const withOtherKey = clientOf((answer) => {
  const shares = Object.values(answer.key_certificate.record.public_shares);
  return { ...answer, terms: { ...answer.terms, joint_key: shares[0] } };
});
const withOtherCommittee = clientOf((answer) => {
  const keyId = { ...answer.key_certificate.id, committee: '00'.repeat(32) };
  return { ...answer, key_certificate: { ...answer.key_certificate, id: keyId } };
});
const readable = clientOf((answer) => ({ ...answer, terms: { ...answer.terms, joint_key: undefined } }));
await assert.rejects(withoutSignatures.read(id), Invalid);
await assert.rejects(withOneSigner.read(id), Invalid);
await assert.rejects(withOtherCommittee.read(id), Invalid);
await assert.rejects(withOtherKey.read(id), Mismatch);
await assert.rejects(readable.read(id), Mismatch);

await assert.rejects(honest.vote(proposal, 'tea'), RangeError);
await assert.rejects(honest.vote(proposal, 'for', { reason: 'It tells my choice.' }), TypeError);
const shownAsOpen = { ...proposal, terms: { ...proposal.terms, joint_key: undefined } };
await assert.rejects(honest.vote(shownAsOpen, 'for', { secret: true }), Mismatch);

// Without a genesis document, the node is believed only on request. The votes of this client reach no node.
await assert.rejects(new Client(endpoint, agent, key).vote(proposal, 'for'), /acceptUncertified/);
const believing = new Client(endpoint, agent, key, {
  acceptUncertified: true,
  fetch: async (url, request) => (request.method === 'POST' ? Response.json({ vote_id: 'unsent' }) : fetch(url, request)),
});
assert.equal((await believing.read(id)).terms.joint_key, own);
assert.equal(await believing.vote(proposal, 'for'), 'unsent');
const receipt = await honest.vote(proposal, 'approve', { secret: true });
assert.match(receipt.note, /not yet reviewed/);
assert.equal((await honest.get(`/agents/${agent}/votes?proposal=${id}`)).votes.at(-1).code, receipt.code);
console.log(receipt.id.replace(/_\d+$/, ''));
