// Registers agents, decides by every method, and reads every type of proposal, with a client that a stock generator
// has made from the OpenAPI document. There is no cast in it: whatever it sends has the type that the document says.
//
//     node client.js ENDPOINT ADMINISTRATORS-TOKEN REGISTRAR.PEM

import { createHash, createPrivateKey, createPublicKey, generateKeyPairSync } from 'node:crypto';
import { randomUUID, sign, type KeyObject } from 'node:crypto';
import { readFileSync } from 'node:fs';
import createClient from 'openapi-fetch';
import type { components, paths } from './api.js';

type Schemas = components['schemas'];
type Answer = Pick<Schemas['Vote'], 'vote' | 'approvals' | 'ranking' | 'allocation'>;

const [endpoint = '', token = '', registrarKey = ''] = process.argv.slice(2);
const authorization = `Bearer ${token}`;
const api = createClient<paths>({ baseUrl: endpoint, headers: { authorization } });
const base = '/api/v1/consensus';

/** What was answered, or the problem as an error. */
function read<T>(answer: { data?: T; error?: Schemas['Problem'] }): T {
  if (answer.data === undefined) {
    throw new Error(`${answer.error?.code}: ${answer.error?.detail}`);
  }
  return answer.data;
}

const b64url = (data: string | Buffer) => Buffer.from(data).toString('base64url');
const sha256 = (data: string | Buffer) => createHash('sha256').update(data).digest();

const now = () => Math.floor(Date.now() / 1000);

/** Whoever has a key. */
class Signer {
  readonly publicKey: Schemas['PublicJwk'];

  constructor(readonly id: string, readonly key: KeyObject = generateKeyPairSync('ed25519').privateKey) {
    const raw = createPublicKey(key).export({ type: 'spki', format: 'der' }).subarray(-32);
    this.publicKey = { crv: 'Ed25519', kty: 'OKP', x: b64url(raw) };
  }

  sign(typ: string, claims: object): string {
    const header = { alg: 'EdDSA', typ, kid: b64url(sha256(JSON.stringify(this.publicKey))) };
    const signed = `${b64url(JSON.stringify(header))}.${b64url(JSON.stringify(claims))}`;
    return `${signed}.${b64url(sign(null, Buffer.from(signed), this.key))}`;
  }

  /** An order, where the cluster has a committee. */
  order(claims: object): string {
    const seq = Date.now() * 1000;
    return this.sign('aegis-command+jws', { aud: cluster, sub: this.id, iat: now(), seq, ...claims });
  }

  async vote(proposal: string, answer: Answer): Promise<Schemas['VoteRecorded']> {
    const path = { id: proposal };
    const ballot = read(await api.GET(`${base}/proposals/{id}/ballot`, { params: { path } }));
    const { vote, ...others } = answer;
    const confidence = 5 / 6;
    const signature = this.sign('aegis-vote+jws', {
      ...ballot,
      ...others,
      ...(vote == null ? {} : { choice: vote }),
      sub: this.id,
      confidence: String(confidence),
      jti: randomUUID(),
      iat: now(),
    });
    const body = { proposal_id: proposal, ...answer, confidence, signature };
    return read(await api.POST(`${base}/votes`, { body }));
  }
}

// The cluster's id is the digest of the exact text.
const genesis = read(await api.GET(`${base}/genesis`, { parseAs: 'text' }));
const cluster = sha256(genesis).toString('hex');
const registrar = new Signer('registrar', createPrivateKey(readFileSync(registrarKey)));
const agents = ['ann', 'ben', 'eve'].map((id) => new Signer(id));
for (const agent of agents) {
  const { id, publicKey } = agent;
  const claims = { aud: cluster, agent_id: id, type: 'human', weight: 1, jwk: publicKey };
  const [attestation, proof] = [registrar, agent].map((by) => by.sign('aegis-registration+jws', claims));
  const body: Schemas['AgentRegistration'] = {
    agent_id: id, name: id, type: 'human', public_key: publicKey, attestation: attestation ?? null, proof: proof ?? null,
  };
  read(await api.POST(`${base}/agents`, { body }));
}

/** By every method: what else the proposal has, and an answer that wins it. */
const decisions: [Schemas['Method'], Partial<Schemas['ProposalRequest']>, Answer][] = [
  ['simple_majority', {}, { vote: 'for' }],
  ['super_majority', {}, { vote: 'for' }],
  ['unanimous', {}, { vote: 'for' }],
  ['confidence_weighted', { consensus_threshold: '2/3' }, { vote: 'for' }],
  ['quadratic', { options: ['tea', 'milk'] }, { allocation: { tea: 9, milk: 1 } }],
  ['plurality', { options: ['tea', 'milk'] }, { vote: 'tea' }],
  ['approval', { options: ['tea', 'milk'] }, { approvals: ['tea'] }],
  ['ranked_choice', { options: ['tea', 'milk', 'water'] }, { ranking: ['tea', 'milk'] }],
  ['condorcet', { options: ['tea', 'milk', 'water'] }, { ranking: [['tea'], ['milk', 'water']] }],
  ['budget', { options: [{ id: 'tea', cost: 5 }, { id: 'milk', cost: 9 }], budget: 9 }, { approvals: ['tea'] }],
];

for (const [method, rules, answer] of decisions) {
  const body: Schemas['ProposalRequest'] = {
    title: `By ${method}`,
    description: 'What is there to drink?',
    type: 'decision',
    content: { asked: { by: 'a generated client' } },
    method,
    electorate: agents.map(({ id }) => id),
    open: true,
    ...rules,
  };
  const { proposal_id: id } = read(await api.POST(`${base}/proposals`, { body }));
  for (const agent of agents) {
    await agent.vote(id, answer);
  }
  const params = { path: { id } };
  const { outcome, winner, status } = read(await api.GET(`${base}/proposals/{id}`, { params }));
  console.log(JSON.stringify({ method, outcome, winner, status }));
}

/** What the document says that terms may have. The compiler refuses a name that the document lacks. */
const methods: Record<Schemas['Terms']['method'], true> = {
  simple_majority: true, super_majority: true, unanimous: true, confidence_weighted: true, quadratic: true,
  plurality: true, approval: true, ranked_choice: true, condorcet: true, budget: true, k_of_n: true,
};
const powers: Record<Schemas['Terms']['power'], true> = {
  equal: true, weight: true, reputation: true, metrics: true, stake: true, record: true,
};

const plain = { title: 'To be read', description: '', content: {}, open: true };
const proposals: Record<Schemas['ProposalType'], Schemas['ProposalRequest']> = {
  configuration_change: { ...plain, type: 'configuration_change', content: { 'voting.note': '1' } },
  policy_update: { ...plain, type: 'policy_update', content: { category: 'standard', policy: 'safety' } },
  module_management: { ...plain, type: 'module_management', content: { module: 'search', enabled: false } },
  emergency_action: { ...plain, type: 'emergency_action', action: 'quarantine', target: 'ben' },
  decision: { ...plain, type: 'decision' },
  approval: {
    ...plain,
    type: 'approval',
    content: { requester: 'administrator', run_sha256: sha256('drawn').toString('hex'), action: { deploy: '4f2a' } },
    electorate: ['ann', 'ben'],
    quorum: '2/2',
  },
};

for (const body of Object.values(proposals)) {
  const { proposal_id: id } = read(await api.POST(`${base}/proposals`, { body }));
  const params = { path: { id } };
  const { type } = read(await api.GET(`${base}/proposals/{id}`, { params }));
  const { method, power } = read(await api.GET(`${base}/proposals/{id}/terms`, { params }));
  const isKnown = type in proposals && method in methods && power in powers;
  console.log(JSON.stringify({ type, method, isKnown }));
}

// A step and an act, each as its agent orders it.
const [ann] = agents;
if (ann) {
  const proposal = { content: {}, description: '', title: 'Later', type: 'decision' } as const;
  const signature = ann.sign('aegis-proposal+jws', {
    aud: cluster, sub: ann.id, digest: sha256(JSON.stringify(proposal)).toString('hex'), jti: randomUUID(), iat: now(),
  });
  const { proposal_id: id } = read(await api.POST(`${base}/proposals`, { body: { ...proposal, signature } }));
  const cancelled = read(await api.POST(`${base}/proposals/{id}/cancel`, {
    params: { path: { id } },
    body: { signature: ann.order({ command: 'cancel', proposal: id }) },
  }));
  const act = { scope: 'all', to: 'ben' };
  const digest = sha256(JSON.stringify({ delegate: act })).toString('hex');
  const { response } = await api.POST(`${base}/delegations`, {
    body: { ...act, signature: ann.order({ command: 'act', digest }) },
  });
  console.log(JSON.stringify({ cancelled: cancelled.status, delegated: response.status }));
}
