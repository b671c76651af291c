// Verifies a verdict, and checks that it is the yes that a program needs. See docs/formats/verdict.md of Aegis.

import { AegisError, Inconclusive, Invalid, OtherDecision } from './errors.js';
import { foundedBy } from './foundings.js';
import { canonical, check, fromBase64, sha256, utf8 } from './signing.js';
import { agreed, committeeOf, isInTree, quorumOf, signedBytes, verifyRound, walk } from './verifying.js';

/** @typedef {import('./verifying.js').Decision} Decision */
/** @typedef {import('./verifying.js').Founded} Founded */
/** @typedef {import('./verifying.js').Members} Members */

/**
 * A genuine verdict. `text` is the file, and `statement` has the verdict's fields. There is no `document` if it is erased.
 * `id` never changes, and is like `0/default/17`. `carried` is true if the whole group has said yes: the members, the deciders
 * or a meeting. If `unproved` is true, no committee has signed, and anybody can have written the file.
 * @typedef {{ id: string, text: string, statement: Members, document?: Members, unproved: boolean, carried: boolean,
 *   final: true }} Verdict
 */

/**
 * The decision on which a program may act: the members of `space` have said yes to exactly this `content`, a value or its
 * JSON text, with this `action` and `target` or none. With `rule`, it is an approval under that rule, and `content` is
 * the approved action.
 * @typedef {{ content?: unknown, space?: string, rule?: string, ruleVersion?: number, action?: string, target?: string }} Expectation
 */

/**
 * `foundings` are the texts of founding files. `committeeChanges` are the certificates that decided later committees, for
 * a proof that lacks them. `acceptUncertified` accepts a verdict without signatures if the genesis document names no committee.
 * @typedef {{ foundings?: readonly string[], committeeChanges?: string[], acceptUncertified?: boolean }} Trust
 */

const HEAD_TYPE = 'application/vnd.aegis.verdicts.v1+json';
const [NUMBER, DIGEST, TEXT, PROPOSAL] = [/^(0|[1-9]\d{0,19})$/, /^[0-9a-f]{64}$/, /^/, /^prop_\d+$/];
// A shape is a pattern for a text, an array with the shape of all items, or an object. `?` marks an optional field.
const FILE = {
  version: /^1$/, verdict: TEXT, 'document?': TEXT, committee_changes: [TEXT],
  'proof?': {
    epoch: NUMBER, incarnation: NUMBER, size: NUMBER, root: DIGEST, path: [DIGEST],
    signatures: [{ seat: NUMBER, sig: /^[A-Za-z0-9+/]{85}[AQgw]==$/ }],
  },
};
const VERDICT = {
  answer: /^(yes|no|option)$/, asked: /^(members|deciders|meeting|chosen|rule|signer|arbiter)$/, 'changes?': DIGEST,
  'closing?': DIGEST, cluster: DIGEST, 'conflict?': PROPOSAL, 'elected?': [TEXT], electors: NUMBER, final_at: NUMBER,
  incarnation: NUMBER, number: NUMBER,
  'opponents?': NUMBER, outcome: /^(approved|rejected|no_quorum|no_consensus|cancelled|expired)$/, 'previous?': DIGEST,
  proposal: PROPOSAL, proposal_digest: DIGEST, 'rule?': TEXT, 'rule_version?': NUMBER, 'signer?': TEXT, space: TEXT,
  'supporters?': NUMBER, version: /^1$/,
};
/** @type {Record<string, string>} */
const GROUPS = {
  members: 'the members', deciders: "the cluster's deciders", meeting: 'a meeting',
  chosen: 'electors whom the author has chosen', signer: 'the people of a signer', arbiter: "the policy's arbiter",
};
// An error shows this many characters of a content.
const SHOWN_MAX = 400;
// The strings and the numbers in valid JSON.
const LITERALS = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

/**
 * Verifies the text of a verdict file, of a certificate or of a decision file. With `content`, it returns only for the
 * verdict that is the expected yes, and throws `OtherDecision` for any other genuine file.
 * @param {string} proof
 * @param {string} genesis the text of the genesis document, from somebody you trust
 * @param {(Expectation & Trust) | string[]} [options] an array is short for `committeeChanges`
 * @returns {Promise<Decision | Verdict>}
 */
export async function verify(proof, genesis, options = {}) {
  const {
    foundings = [], committeeChanges = [], acceptUncertified = false, ...expected
  } = Array.isArray(options) ? { committeeChanges: options } : options;
  const meet = expecting(expected);
  const founded = await foundedBy(foundings, genesis);
  // In the other files, this name can occur only in a text, where its quotes are escaped.
  if (/"verdict"\s*:/.test(proof)) {
    return meet(await verifyVerdict(proof, genesis, founded, acceptUncertified));
  }
  const round = await verifyRound(proof, genesis, committeeChanges, founded);
  // The file of a round cannot show an appeal.
  const isAppealable = Number(round.statement.final_after) > Number(round.statement.closed_at);
  return meet({ ...round, carried: round.carried && !isAppealable });
}

/**
 * Checks that a verdict file is genuine.
 * @param {string} text
 * @param {string} genesis
 * @param {Founded[]} founded
 * @param {boolean} acceptUncertified
 * @returns {Promise<Verdict>}
 */
export async function verifyVerdict(text, genesis, founded, acceptUncertified) {
  try {
    const file = read(text);
    const verdict = await readVerdict(text, !file.proof);
    const [said, cluster] = [verdict.statement, await sha256(genesis)];
    if (said.cluster !== cluster) {
      throw new Inconclusive(`it belongs to cluster ${said.cluster}, but the genesis document to ${cluster}`);
    }
    if ('closing' in said !== 'proof' in file) {
      throw new Invalid('the file must have a proof if the verdict names a closing, and otherwise none');
    }
    if (file.proof) {
      await checkProof(file, said, genesis, founded);
    } else if (JSON.parse(genesis).committee.length) {
      throw new Invalid('no committee has signed the verdict');
    } else if (!acceptUncertified) {
      throw new Inconclusive('no committee has signed the verdict; acceptUncertified: true accepts that');
    }
    return verdict;
  } catch (error) {
    throw error instanceof AegisError ? error : new Invalid(`this is no valid verdict file or genesis document: ${error}`);
  }
}

/**
 * Checks the form and the document of a verdict file, but not its proof.
 * @param {string} text
 * @param {boolean} unproved
 * @returns {Promise<Verdict>}
 */
export async function readVerdict(text, unproved) {
  const file = read(text);
  if (file.version !== '1' && fits(file.version, NUMBER)) {
    throw new Inconclusive(`the file has version ${file.version}, but this client knows only version 1`);
  }
  const said = JSON.parse(file.verdict);
  if (!fits(file, FILE) || !fits(said, VERDICT) || canonical(said) !== file.verdict) {
    throw new Invalid('the file or its verdict does not have the fields and the form of version 1');
  }
  if ('document' in file && await sha256(file.document) !== said.proposal_digest) {
    throw new Invalid('the document is not the one that the verdict names');
  }
  const document = 'document' in file ? read(file.document) : undefined;
  const carried = said.answer === 'yes' && ['members', 'deciders', 'meeting'].includes(said.asked);
  return { id: `${said.incarnation}/${said.space}/${said.number}`, text, statement: said, document, unproved, carried, final: true };
}

/**
 * @param {Members} file
 * @param {Members} said
 * @param {string} genesis
 * @param {Founded[]} founded
 */
async function checkProof({ verdict, proof, committee_changes: changes }, { cluster, space, number }, genesis, founded) {
  const { epoch, incarnation, root, size, path, signatures } = proof;
  if (!ascends(changes.map((/** @type {string} */ envelope) => Number(agreed(envelope).epoch)))) {
    throw new Invalid('the changes of the committee are not in their order');
  }
  const { seats } = committeeOf(await walk(genesis, changes, founded), Number(epoch));
  const signers = signatures.map((/** @type {Members} */ { seat }) => Number(seat));
  if (signers.length !== quorumOf(seats) || !ascends([...signers, seats.length])) {
    throw new Invalid(`it does not have exactly ${quorumOf(seats)} signatures by seats of its epoch, in their order`);
  }
  const signed = signedBytes(HEAD_TYPE, utf8(canonical({ cluster, epoch, incarnation, root, size, space })));
  for (const { seat, sig } of signatures) {
    await check(seats[seat]?.public_key, fromBase64(sig), signed);
  }
  if (!await isInTree(verdict, { index: Number(number) - 1, size: Number(size), proof: path }, root)) {
    throw new Invalid('the committee has not signed this verdict');
  }
}

/**
 * Returns a function that passes a genuine file on if it meets the expectation. Without `content`, every one does.
 * @param {Expectation} expected
 * @returns {<T extends Decision | Verdict>(found: T) => T}
 */
export function expecting(expected) {
  const { content, space, rule, ruleVersion, action, target, ...others } = expected;
  if (Object.keys(others).length) {
    throw new TypeError(`there is no option ${Object.keys(others).join(' or ')}`);
  }
  if (content === undefined) {
    // A misspelled variable must not turn the check off.
    if ('content' in expected || [space, rule, ruleVersion, action, target].some((it) => it !== undefined)) {
      throw new TypeError('`content` is undefined, so nothing can be expected');
    }
    return (found) => found;
  }
  if (rule === undefined && ruleVersion !== undefined) {
    throw new TypeError('`ruleVersion` needs `rule`');
  }
  const exactContent = canonical(exact(typeof content === 'string' ? content : textOf(content)));
  return (found) => {
    const why = difference(found, expected, exactContent);
    if (why) {
      throw new OtherDecision(`${found.statement.proposal} ${why}`);
    }
    return found;
  };
}

/**
 * @param {Decision | Verdict} found
 * @param {Expectation} expected
 * @param {string} exactContent
 */
function difference(found, { space = 'default', rule, ruleVersion, action, target }, exactContent) {
  if (!found.final) {
    return 'may have gone on: this file shows only a round, so get the verdict';
  }
  const { statement: said, document } = found;
  if (said.conflict) {
    return `has the answer no: it was approved, but conflicts with ${said.conflict}`;
  }
  if (said.answer !== 'yes') {
    return said.answer === 'no' ? `has the answer no: its outcome is ${said.outcome}` : 'has elected an option, which is not a yes';
  }
  if (said.space !== space) {
    return `was decided in the space ${said.space}, not in ${space}`;
  }
  const asked = rule === undefined ? 'members' : 'rule';
  const isVersion = ruleVersion === undefined || said.rule_version === String(ruleVersion);
  if (said.asked !== asked || said.rule !== rule || !isVersion) {
    return `was decided by ${group(said.asked, said.rule, said.rule_version)}, not by ${group(asked, rule, ruleVersion)}`;
  }
  if (!document) {
    return 'has an erased document, so nothing shows its content';
  }
  const { $content } = exact(read(found.text).document);
  const content = rule === undefined ? $content : $content?.$action;
  if (content === undefined || canonical(content) !== exactContent) {
    return `has another content: ${shown(content)}`;
  }
  const other = Object.entries({ action, target }).find(([field, value]) => (document[field] ?? undefined) !== value);
  return other && `has ${named(other[0], document[other[0]])}, but ${named(...other)} is expected`;
}

/**
 * @param {any} value
 * @param {any} shape
 * @returns {boolean}
 */
function fits(value, shape) {
  if (shape instanceof RegExp) {
    // Half of a surrogate pair has the digest of the replacement character.
    return typeof value === 'string' && shape.test(value) && !/\p{Cs}/u.test(value);
  }
  if (Array.isArray(shape)) {
    return Array.isArray(value) && value.every((item) => fits(item, shape[0]));
  }
  const fields = new Map(Object.entries(shape).map(([name, part]) => [name.replace('?', ''), part]));
  return isObject(value) && Object.keys(shape).every((name) => name.endsWith('?') || name in value)
    && Object.entries(value).every(([name, part]) => fields.has(name) && fits(part, fields.get(name)));
}

/** @param {unknown} value */
const isObject = (value) => typeof value === 'object' && value !== null && !Array.isArray(value);

/** @param {number[]} numbers */
const ascends = (numbers) => numbers.every((number, index) => number > (numbers[index - 1] ?? -1));

/**
 * Reads JSON in which no name is repeated.
 * @param {string} text
 */
function parse(text) {
  const value = JSON.parse(text.replace(/^\ufeff/, ''));
  const [written, kept] = [text, JSON.stringify(value)].map((json) => json.replace(LITERALS, '').split(':').length);
  if (written !== kept) {
    throw new SyntaxError('a name occurs twice in an object');
  }
  return value;
}

/**
 * @param {string} text
 * @returns {Members}
 */
function read(text) {
  const value = parse(text);
  if (!isObject(value)) {
    throw new SyntaxError('it is no JSON object');
  }
  return value;
}

/**
 * Reads JSON without rounding. Each number becomes its text, and each name and string gets a `$` before it.
 * @param {string} text
 */
function exact(text) {
  parse(text);
  return parse(text.replace(LITERALS, (literal) => (literal.startsWith('"') ? `"$${literal.slice(1)}` : `"${literal}"`)));
}

/**
 * Returns the beginning of the JSON text of a value from `exact`.
 * @param {unknown} content
 */
function shown(content) {
  const text = [...canonical(content ?? null).replace(LITERALS, (it) => (it[1] === '$' ? `"${it.slice(2)}` : it.slice(1, -1)))];
  return text.slice(0, SHOWN_MAX).join('') + (text.length > SHOWN_MAX ? '...' : '');
}

/** @param {unknown} content */
function textOf(content) {
  JSON.stringify(content, (name, value) => {
    // JSON leaves such a field out, so a misspelled variable would match a content without it.
    if (value === undefined) {
      throw new TypeError(`\`${name}\` in the content is undefined`);
    }
    if (Number.isInteger(value) && !Number.isSafeInteger(value)) {
      throw new RangeError(`JavaScript may have rounded ${value}; pass the content as JSON text`);
    }
    return value;
  });
  return canonical(content);
}

/**
 * @param {string} asked
 * @param {string} [rule]
 * @param {number | string} [version]
 */
const group = (asked, rule, version) => (
  GROUPS[asked] ?? `the approvers under ${version === undefined ? '' : `version ${version} of `}the rule ${rule}`
);

/**
 * @param {string} field
 * @param {unknown} value
 */
const named = (field, value) => (value === undefined || value === null ? `no ${field}` : `the ${field} ${JSON.stringify(value)}`);
