// Verifies decisions offline with a cluster's genesis document. docs/certificates.md of Aegis describes the rules.
//
// A certificate proves that a quorum of the committee has counted the ballots. `aegis verify --bundle` counts them
// again.

import { AegisError, Inconclusive, Invalid } from './errors.js';
import { canonical, check, fromBase64, readSigned, sha256, thumbprint, utf8 } from './signing.js';

const PAYLOAD_TYPE = 'application/vnd.aegis.decision.v1+json';

/** @typedef {Record<string, any>} Members */

/**
 * A certified decision. `document` and `result` are present if they were in the decision file. `carried` is true if the
 * group has said yes: the outcome is `approved`, there are no options, and the author has not chosen the electors. It is false
 * without the `document`, since only that shows it, and if a node has told `wait` of a `conflict`: the decision because of
 * which this one changes nothing. Only a verdict is `final`.
 * @typedef {{ certificate: string, statement: Members, document?: Members, result?: Members, carried: boolean,
 *   conflict?: string, final: false }} Decision
 */

/**
 * @param {Omit<Decision, 'carried' | 'final'>} parts
 * @returns {Decision}
 */
export function decisionOf(parts) {
  const { statement, document } = parts;
  const hasRule = document?.type === 'approval' && Boolean(document.metadata?.aegis?.rule);
  const isOfGroup = document !== undefined && !document.options && (!document.electorate || hasRule);
  return { ...parts, carried: statement.outcome === 'approved' && isOfGroup && !parts.conflict, final: false };
}

/**
 * The committee of an epoch. `since` is the first closing that it certifies.
 * @typedef {{ since: number, seats: Members[] }} Committee
 */

/** @typedef {Committee & { epoch: number }} Founded */

/**
 * Verifies the text of a certificate or of a decision file.
 * @param {string} proof
 * @param {string} genesis
 * @param {string[]} committeeChanges
 * @param {Founded[]} founded
 * @returns {Promise<Decision>}
 */
export async function verifyRound(proof, genesis, committeeChanges, founded) {
  try {
    const members = JSON.parse(proof.replace(/^\ufeff/, ''));
    if ('ballots' in members) {
      throw new Inconclusive('this is a bundle; count its ballots with `aegis verify --bundle`');
    }
    const file = 'certificate' in members ? members : { certificate: proof.replace(/[\r\n]+$/, '') };
    const changes = committeeChanges.length ? committeeChanges : file.committee_changes ?? [];
    const committees = await walk(genesis, changes, founded);
    const { statement } = await certified(file.certificate, await sha256(genesis), committees);
    for (const [text, name] of [[file.document, 'proposal_digest'], [file.result, 'result']]) {
      if (text !== undefined && await sha256(text) !== statement[name]) {
        throw new Invalid(`the certificate has a different ${name} than the file`);
      }
    }
    const [document, result] = [file.document, file.result].map((text) => text && JSON.parse(text));
    return decisionOf({ certificate: file.certificate, statement, document, result });
  } catch (error) {
    if (error instanceof AegisError) {
      throw error;
    }
    throw new Inconclusive(`this is no valid certificate, decision file or genesis document: ${error}`);
  }
}

/**
 * Returns the committees of all epochs. Each was decided by the one before, or is among the `founded` ones.
 * @param {string} genesis
 * @param {string[]} committeeChanges
 * @param {Founded[]} founded
 */
export async function walk(genesis, committeeChanges, founded) {
  /** @type {Committee[]} */
  const committees = [];
  /** @param {Committee} [committee] */
  const begin = (committee) => {
    if (committee) {
      committees.push(committee);
      begin(founded.find(({ epoch }) => epoch === committees.length));
    }
  };
  begin({ since: 1, seats: JSON.parse(genesis).committee });
  if (!committees.at(-1)?.seats.length) {
    throw new Inconclusive('the genesis document names no committee, so nothing is certified without a founding');
  }
  const inOrder = [...committeeChanges].sort((a, b) => Number(agreed(a).epoch) - Number(agreed(b).epoch));
  for (const envelope of inOrder) {
    const { epoch, statement } = await certified(envelope, await sha256(genesis), committees);
    const following = statement.next_committee;
    // Only the newest committee can decide the next one.
    if (epoch !== committees.length - 1 || following?.epoch !== String(committees.length)) {
      throw new Invalid(`closing ${statement.ordinal} does not decide the next committee`);
    }
    begin({ since: Number(statement.ordinal) + 1, seats: following.seats });
  }
  return committees;
}

/**
 * @param {Committee[]} committees
 * @param {number} epoch
 */
export function committeeOf(committees, epoch) {
  const committee = committees[epoch];
  if (!committee?.seats.length) {
    throw new Inconclusive(`the committee of epoch ${epoch} is not known; pass the certificates that decided it, or \`foundings\``);
  }
  return committee;
}

/**
 * Returns the pre-authentication encoding of DSSE.
 * @param {string} type
 * @param {Uint8Array} payload
 */
export const signedBytes = (type, payload) => (
  Uint8Array.from([...utf8(`DSSEv1 ${type.length} ${type} ${payload.length} `), ...payload])
);

/**
 * Reads a certificate without checking its signatures.
 * @param {string} envelope
 * @returns {Members}
 */
export function agreed(envelope) {
  const members = JSON.parse(envelope);
  const payload = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(fromBase64(members.payload));
  const said = JSON.parse(payload);
  const isExact = canonical(members) === envelope && canonical(said) === payload;
  if (!isExact || members.payloadType !== PAYLOAD_TYPE || said.statement.version !== '1') {
    throw new Inconclusive('the certificate was modified; download it again, and pass it on byte for byte');
  }
  return said;
}

/**
 * Verifies a certificate, and returns its epoch and statement.
 * @param {string} envelope
 * @param {string} cluster
 * @param {Committee[]} committees
 */
async function certified(envelope, cluster, committees) {
  const [said, members] = [agreed(envelope), JSON.parse(envelope)];
  const [statement, epoch, ordinal] = [said.statement, Number(said.epoch), Number(said.sequence)];
  if (statement.cluster !== cluster) {
    throw new Inconclusive(`it belongs to cluster ${statement.cluster}, but the genesis document to ${cluster}`);
  }
  const { since, seats } = committeeOf(committees, epoch);
  const kids = await Promise.all(seats.map((seat) => thumbprint(seat.public_key)));
  /** @type {number[]} */
  const signers = members.signatures.map((/** @type {Members} */ signature) => kids.indexOf(signature.keyid));
  const quorum = quorumOf(seats);
  const inOrder = signers.every((place, index) => place > (signers[index - 1] ?? -1));
  if (signers.length !== quorum || !inOrder) {
    throw new Invalid(`it does not have exactly ${quorum} signatures by seats of epoch ${epoch}, in their order`);
  }
  const signed = signedBytes(PAYLOAD_TYPE, fromBase64(members.payload));
  for (const [index, place] of signers.entries()) {
    await check(seats[place]?.public_key, fromBase64(members.signatures[index].sig), signed);
  }
  const next = committees[epoch + 1];
  if (statement.ordinal !== said.sequence || ordinal < since || (next && ordinal >= next.since)) {
    throw new Invalid(`closing ${statement.ordinal} does not belong to epoch ${epoch}`);
  }
  return { epoch, statement };
}

/**
 * Returns how many seats must sign.
 * @param {Members[]} seats
 */
export const quorumOf = (seats) => Math.floor((seats.length + Math.floor((seats.length - 1) / 3)) / 2) + 1;

/**
 * Returns whether a text is a leaf of the tree with this root (RFC 9162, section 2.1.3.2).
 * @param {string} leaf
 * @param {Members} place the leaf's `index`, the tree's `size`, and the path as `proof`
 * @param {string} root
 */
export async function isInTree(leaf, { index, size, proof }, root) {
  /** @param {(number | string)[]} parts a byte, and hashes in hexadecimal digits */
  const hash = (...parts) => sha256(Uint8Array.from(parts.flatMap((part) => (
    typeof part === 'number' ? [part] : (part.match(/../g) ?? []).map((byte) => parseInt(byte, 16))
  ))));
  let [node, last] = [index, size - 1];
  let found = await sha256(Uint8Array.from([0, ...utf8(leaf)]));
  for (const sibling of proof) {
    if (last === 0) {
      return false;
    }
    if (node % 2 === 1 || node === last) {
      found = await hash(1, sibling, found);
      while (node % 2 === 0 && node > 0) {
        [node, last] = [node / 2, Math.floor(last / 2)];
      }
    } else {
      found = await hash(1, found, sibling);
    }
    [node, last] = [Math.floor(node / 2), Math.floor(last / 2)];
  }
  return index >= 0 && index < size && last === 0 && found === root;
}

/**
 * Verifies the ballots of a bundle, and returns the agents whose last ballot approves.
 * @param {Members[]} ballots
 * @param {string} digest
 * @param {string} genesis
 */
export async function approvers(ballots, digest, genesis) {
  const [cluster, { registrar }] = [await sha256(genesis), JSON.parse(genesis)];
  /** @type {Map<string, string>} */
  const choices = new Map();
  for (const ballot of ballots) {
    const key = ballot.key.public_key;
    const vote = await readSigned(ballot.jws, 'aegis-vote+jws', key);
    const attested = await readSigned(ballot.key.attestation, 'aegis-registration+jws', registrar);
    const isTheirs = attested.agent_id === vote.sub && await thumbprint(attested.jwk) === await thumbprint(key);
    // `aud` can be an array with a single item.
    const isHere = [vote, attested].every((said) => String(said.aud) === cluster);
    if (!isTheirs || !isHere || vote.digest !== digest) {
      throw new Invalid(`a ballot of ${vote.sub} is signed with another key, or for another vote`);
    }
    choices.set(vote.sub, vote.choice);
  }
  return [...choices].filter(([, choice]) => ['for', 'approve'].includes(choice)).map(([voter]) => voter);
}
