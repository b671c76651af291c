// Secret ballots, which only the committee can count together. docs/secret-format.md of Aegis describes the format.

import { Invalid } from './errors.js';
import { GENERATOR, IDENTITY_POINT, Multiplier, ORDER, Point, scalarToHex, toNumber } from './ristretto.js';
import { check, fromBase64url, fromHex, hashedByte, hashedNumber, hashedText, sha256, toBase64url, toHex } from './signing.js';
import { quorumOf } from './verifying.js';

/**
 * The voter and the vote that a ballot belongs to. It is invalid for all others. The digests and the joint key have 64
 * hexadecimal digits.
 * @typedef {{
 *   cluster: string, proposal: string | number | bigint, votingDigest: string, round: number, voter: string,
 *   key: string,
 * }} BallotContext
 */

/**
 * How many options a voter may choose: exactly one, where abstaining is an option too, any number, or any number up to a
 * limit. With `some_or_none`, it is from one option up to a limit, or only the last one, which is the abstention.
 * @typedef {'exactly_one' | 'any' | { at_most: number } | { some_or_none: number }} ChoiceRule
 */

/**
 * An encrypted ballot in base64url, the code by which its voter recognises it, and the seed, which reveals the answer.
 * @typedef {{ encrypted: string, code: string, seed: string }} EncryptedAnswer
 */

const OPTIONS_MAX = 21;
const SEED_BYTES = 16;
const CODE_BYTES = 20;
/**
 * Multiplies the generator. It is made when a ballot needs it, since this takes some milliseconds.
 * @type {Multiplier | undefined}
 */
let generatorMultiplier;

/**
 * Returns the digest of a context, which the proof of the ballot covers.
 * @param {BallotContext} context
 */
export async function contextDigest({ cluster, proposal, votingDigest, round, voter, key }) {
  const parts = [
    hashedText('aegis/secret-ballot/context/1'), cluster, hashedNumber(proposal), votingDigest, hashedNumber(round),
    hashedText(voter), key,
  ];
  return sha256(fromHex(parts.join('')));
}

/**
 * Checks that a quorum of these seats has confirmed the joint key of a secret vote.
 * @param {Record<string, any>} certificate
 * @param {string} key
 * @param {string} cluster
 * @param {Record<string, any>[]} seats
 */
export async function checkJointKey({ id, record, confirmations }, key, cluster, seats) {
  const shares = Object.entries(record.public_shares).sort(([a], [b]) => Number(a) - Number(b));
  const recordParts = [
    hashedText('aegis/joint-key/record/1'), record.key, hashedByte(record.threshold),
    ...shares.map(([seat, share]) => hashedByte(Number(seat)) + share),
  ];
  const keys = seats.map((seat) => toHex(fromBase64url(seat.public_key.x))).join('');
  const committee = await sha256(fromHex(hashedText('aegis/committee/1') + hashedNumber(id.epoch) + hashedList(keys)));
  const parts = [
    hashedText('aegis/joint-key/confirmation/1'), id.cluster, ...[id.incarnation, id.epoch, id.number].map(hashedNumber),
    committee, await sha256(fromHex(recordParts.join(''))),
  ];
  const signed = fromHex(await sha256(fromHex(parts.join(''))));
  const quorum = quorumOf(seats);
  const signers = seats.flatMap(({ public_key: signer }, seat) => {
    const signature = confirmations[seat];
    return signature ? [{ signer, signature }] : [];
  });
  const isOfSeats = id.cluster === cluster && id.committee === committee;
  if (!isOfSeats || record.key !== key || record.threshold !== quorum || signers.length < quorum) {
    throw new Invalid('the key of this secret vote was not confirmed by a quorum of the committee');
  }
  for (const { signer, signature } of signers) {
    await check(signer, fromHex(signature), signed);
  }
}

/**
 * Encrypts an answer to a secret vote, with a new seed. The options follow from the terms, and the limit of choices
 * from the document. The ballot's digest covers both, so a node cannot exchange them.
 * @param {import('./base.js').Proposal} proposal
 * @param {string} voter
 * @param {import('./base.js').Answer} answer
 * @returns {Promise<EncryptedAnswer>}
 */
export async function encryptAnswer({ id, document, terms, ballot }, voter, answer) {
  const isApproval = terms.method === 'approval';
  const ids = terms.options.map((/** @type {{ id: string }} */ option) => option.id);
  const sides = ids.length ? ['abstain'] : ['for', 'against', 'abstain'];
  const options = isApproval && !terms.proves_abstentions ? ids : [...ids, ...sides];
  const named = [answer].flat().map((option) => (
    options.includes(option) ? option : { approve: 'for', reject: 'against' }[String(option)] ?? option
  ));
  // Without a ciphertext for an abstention, a ballot abstains by approving nothing.
  const chosen = named.every((option) => option === 'abstain') ? ['abstain'].filter((it) => options.includes(it)) : named;
  const unknown = chosen.find((option) => !options.includes(option));
  if (unknown !== undefined) {
    throw new RangeError(`${JSON.stringify(unknown)} is no option of this vote; the options are: ${options.join(', ')}`);
  }
  const context = {
    cluster: ballot.aud, proposal: id.replace('prop_', ''), votingDigest: ballot.digest, round: ballot.round, voter,
    key: terms.joint_key,
  };
  const choices = options.map((/** @type {string} */ option) => chosen.includes(option));
  const seed = crypto.getRandomValues(new Uint8Array(SEED_BYTES));
  const limit = document.metadata?.aegis?.choose;
  const unprovedRule = limit ? { at_most: limit } : 'any';
  const approvalRule = terms.proves_abstentions ? { some_or_none: limit ?? ids.length } : unprovedRule;
  const encrypted = await encryptBallot(context, isApproval ? approvalRule : 'exactly_one', choices, seed);
  return { encrypted: toBase64url(encrypted), code: await ballotCode(encrypted), seed: inGroups(toHex(seed)) };
}

/**
 * Writes hexadecimal digits in groups of four.
 * @param {string} hex
 */
const inGroups = (hex) => hex.replace(/.{4}(?=.)/g, '$&-');

/**
 * Returns the code of an encrypted ballot: ten groups of four hexadecimal digits.
 * @param {Uint8Array<ArrayBuffer>} ballot
 */
export const ballotCode = async (ballot) => inGroups((await sha256(ballot)).slice(0, 2 * CODE_BYTES));

/**
 * Encrypts the choices of a voter: one for each option, in the order of the options.
 *
 * Use each seed once and keep it secret, since whoever knows it can read the ballot.
 * @param {BallotContext} context
 * @param {ChoiceRule} rule
 * @param {boolean[]} choices
 * @param {Uint8Array} seed
 */
export async function encryptBallot(context, rule, choices, seed) {
  const record = hashedText('aegis/secret-ballot/seed/1') + await contextDigest(context) + hashedList(toHex(seed));
  checkChoices(rule, choices);
  const length = 4 * choices.length + 2 * allowedSums(rule).length;
  const scalars = await Promise.all(Array.from({ length }, (_, number) => hashToScalar(record + hashedByte(number))));
  return encryptWithScalars(context, rule, choices, () => /** @type {bigint} */ (scalars.shift()));
}

/**
 * Encrypts like `encryptBallot`, with the scalars that `random` returns.
 * @param {BallotContext} context
 * @param {ChoiceRule} rule
 * @param {boolean[]} choices
 * @param {() => bigint} random
 */
export async function encryptWithScalars(context, rule, choices, random) {
  checkChoices(rule, choices);
  const { g, k } = multipliers(context);
  const options = choices.map((chosen) => ({
    chosen, blinding: random(), nonce: random(), challenge: random(), response: random(),
  }));
  const count = summands(rule, choices).filter(Boolean).length;
  const blindings = summands(rule, options).reduce((sum, { blinding }) => sum + blinding, 0n);
  // The statements about the sum are all simulated at first. The true one has the challenge 0 then.
  const sums = allowedSums(rule).map((sum) => {
    const drawn = rule === 'exactly_one' ? 0n : random();
    return { sum, challenge: sum === count ? 0n : drawn, response: random() };
  });
  /** @type {(error: number, blinding: bigint, challenge: bigint, response: bigint) => Point[]} */
  const simulate = (error, blinding, challenge, response) => {
    const scalar = response - challenge * blinding;
    return [g.times(scalar), k.times(scalar).plus(g.times(challenge * BigInt(error)))];
  };

  const ciphertexts = encode(options.flatMap(({ chosen, blinding }) => {
    const data = k.times(blinding);
    return [g.times(blinding), chosen ? data.plus(GENERATOR) : data];
  }));
  const commitments = options.flatMap(({ chosen, blinding, nonce, challenge, response }) => {
    const proved = [g.times(nonce), k.times(nonce)];
    // The proof of the false statement is simulated: its challenge and its response were chosen first.
    const simulated = simulate(chosen ? -1 : 1, blinding, challenge, response);
    return chosen ? [...simulated, ...proved] : [...proved, ...simulated];
  });
  commitments.push(...sums.flatMap(({ sum, challenge, response }) => simulate(sum - count, blindings, challenge, response)));

  const challenge = await challengeOf(context, rule, ciphertexts, commitments);
  const responses = options.flatMap((option) => {
    const rest = challenge - option.challenge;
    const response = option.nonce + rest * option.blinding;
    return option.chosen ? [option.challenge, option.response, response] : [rest, response, option.response];
  });
  const rest = sums.reduce((left, simulated) => left - simulated.challenge, challenge);
  const ofSum = [
    ...sums.slice(0, -1).map((it) => (it.sum === count ? rest : it.challenge)),
    ...sums.map((it) => it.response + (it.sum === count ? rest * blindings : 0n)),
  ];
  return fromHex(ciphertexts + [challenge, ...responses, ...ofSum].map(scalarToHex).join(''));
}

/**
 * @param {ChoiceRule} rule
 * @param {boolean[]} choices
 */
function checkChoices(rule, choices) {
  const count = choices.filter(Boolean).length;
  if (choices.length < 1 || choices.length > OPTIONS_MAX) {
    throw new RangeError(`a ballot has 1 to ${OPTIONS_MAX} options, not ${choices.length}`);
  }
  if (rule === 'exactly_one' && count !== 1) {
    throw new RangeError(`exactly one option must be chosen, not ${count}`);
  }
  if (isSomeOrNone(rule) && (count === 0 || (count > 1 && choices.at(-1)))) {
    throw new RangeError('choose either options or the abstention');
  }
  const limit = typeof rule === 'object' ? limitOf(rule) : choices.length;
  if (!Number.isInteger(limit) || limit > choices.length) {
    throw new RangeError(`the limit of choices is ${limit}, but the number of options is ${choices.length}`);
  }
  if (count > limit) {
    throw new RangeError(`choose at most ${limit} of the options, not ${count}`);
  }
}

/**
 * @param {ChoiceRule} rule
 * @returns {rule is { some_or_none: number }}
 */
const isSomeOrNone = (rule) => typeof rule === 'object' && 'some_or_none' in rule;

/** @param {Exclude<ChoiceRule, string>} rule */
const limitOf = (rule) => (isSomeOrNone(rule) ? rule.some_or_none : rule.at_most);

/**
 * Returns the sums that the proof of the sum allows. With `any`, a ballot has no such proof.
 * @param {ChoiceRule} rule
 */
function allowedSums(rule) {
  if (typeof rule !== 'object') {
    return { exactly_one: [1], any: [] }[rule];
  }
  return [...Array(limitOf(rule) + 1).keys()].slice(isSomeOrNone(rule) ? 1 : 0);
}

/**
 * Returns what the proof of the sum adds up. An abstention counts as often as the limit.
 * @template T
 * @param {ChoiceRule} rule
 * @param {T[]} items
 * @returns {T[]}
 */
const summands = (rule, items) => items.concat(Array(isSomeOrNone(rule) ? rule.some_or_none - 1 : 0).fill(items.at(-1)));

/**
 * Checks that an encrypted ballot was made for this context, and that its choices follow the rule.
 * @param {Uint8Array} ballot
 * @param {BallotContext} context
 * @param {ChoiceRule} rule
 * @param {number} options
 */
export async function verifyBallot(ballot, context, rule, options) {
  const sums = allowedSums(rule);
  const length = 32 * (5 * options + (2 * sums.length || 1));
  if (options < 1 || options > OPTIONS_MAX || ballot.length !== length) {
    throw new Invalid(`the encrypted ballot has ${ballot.length} bytes, which is wrong for ${options} options`);
  }
  const fields = toHex(ballot).match(/.{64}/g) ?? [];
  const { g, k } = multipliers(context);
  const [challenge = 0n, ...scalars] = fields.slice(2 * options).map(readScalar);
  /**
   * Takes the next scalars, which prove that a ciphertext encrypts one of `numbers`, and returns their commitments.
   * @type {(pad: Point, data: Point, numbers: number[]) => Point[]}
   */
  const recompute = (pad, data, numbers) => {
    const written = scalars.splice(0, numbers.length - 1);
    const last = written.reduce((left, part) => left - part, challenge);
    return numbers.flatMap((number, place) => {
      const [part, response] = [written[place] ?? last, scalars.shift() ?? 0n];
      const rest = data.minus(g.times(BigInt(number)));
      return [g.times(response).minus(pad.times(part)), k.times(response).minus(rest.times(part))];
    });
  };

  const points = Array.from({ length: options }, (_, at) => (
    { pad: readPoint(fields[2 * at]), data: readPoint(fields[2 * at + 1]) }
  ));
  const commitments = points.flatMap(({ pad, data }) => recompute(pad, data, [0, 1]));
  /** @param {'pad' | 'data'} part */
  const sumOf = (part) => summands(rule, points).reduce((sum, it) => sum.plus(it[part]), IDENTITY_POINT);
  commitments.push(...recompute(sumOf('pad'), sumOf('data'), sums));
  const ciphertexts = fields.slice(0, 2 * options).join('');
  if (await challengeOf(context, rule, ciphertexts, commitments) !== challenge) {
    throw new Invalid('the proof of the encrypted ballot is not valid for this voter and vote');
  }
}

/**
 * Returns what multiplies the generator and the joint key.
 * @param {BallotContext} context
 */
function multipliers({ key }) {
  if (key === IDENTITY_POINT.toHex()) {
    throw new Invalid('the joint key is the identity point, with which everybody could read the ballot');
  }
  generatorMultiplier ??= new Multiplier(GENERATOR);
  return { g: generatorMultiplier, k: new Multiplier(readPoint(key)) };
}

/** @param {string} [hex] */
function readPoint(hex = '') {
  const point = Point.fromHex(hex);
  if (!point) {
    throw new Invalid(`${hex} is not a point of ristretto255`);
  }
  return point;
}

/** @param {string} [hex] */
function readScalar(hex = '') {
  const scalar = toNumber(hex);
  if (scalar >= ORDER) {
    throw new Invalid(`${hex} is not a scalar of ristretto255`);
  }
  return scalar;
}

/**
 * Returns the challenge of a ballot's proof: a hash of everything that the proof is about.
 * @param {BallotContext} context
 * @param {ChoiceRule} rule
 * @param {string} ciphertexts
 * @param {Point[]} commitments
 */
async function challengeOf(context, rule, ciphertexts, commitments) {
  const code = typeof rule === 'object'
    ? hashedByte(isSomeOrNone(rule) ? 3 : 2) + hashedByte(limitOf(rule))
    : { any: '00', exactly_one: '01' }[rule];
  const parts = [
    hashedText('aegis/secret-ballot/proof/1'), await contextDigest(context), code,
    hashedList(ciphertexts), hashedList(encode(commitments)),
  ];
  return hashToScalar(parts.join(''));
}

/** @param {string} hex */
async function hashToScalar(hex) {
  const hash = await crypto.subtle.digest('SHA-512', fromHex(hex));
  return toNumber(toHex(new Uint8Array(hash))) % ORDER;
}

/** @param {string} hex */
const hashedList = (hex) => hashedNumber(hex.length / 2) + hex;

/** @param {Point[]} points */
const encode = (points) => points.map((point) => point.toHex()).join('');
