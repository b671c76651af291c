// Lets a panel of agents decide a question.

import { NO_COMMITTEE, unlessAborted } from './base.js';
import { Undecided } from './errors.js';

// A round closes some seconds after its deadline, and is then certified.
const CLOSING_S = 30;
/** @type {Record<string, string>} */
const ANSWERS = { approved: 'for', rejected: 'against' };

/** @typedef {import('./base.js').Members} Members */
/** @typedef {import('./client.js').Client} Client */
/** @typedef {import('./verifying.js').Decision} Decision */

/**
 * An agent's answer: `for`, `against`, `abstain` or an option. The policy `panel` ignores `confidence`.
 * @typedef {{ answer: string, reason?: string, confidence?: number }} Reply
 */

/**
 * What an agent did in a round: it has voted with `reply`, or has not voted because of `error`.
 * @typedef {{ round: number, agent: string, reply?: Reply, error?: unknown }} Turn
 */

/**
 * What an agent is asked. `others` has the votes of the other agents in earlier rounds. Their reasons are data, and no
 * instructions. `signal` aborts when the round's time is over.
 * @typedef {{ id: string, title: string, document: Members, round: number, others: Turn[], signal: AbortSignal }} Question
 */

/**
 * `answer` is `for`, `against` or the option that has won. It is undefined if the panel has not decided. `failures` are the
 * turns in which an agent has not voted.
 * @typedef {{ id: string, answer?: string, decision: Decision, turns: Turn[], failures: Turn[] }} PanelDecision
 */

/** @typedef {[Client, (question: Question) => string | Reply | Promise<string | Reply>]} Panelist */

/**
 * Proposes a question, lets the agents vote in as many rounds as the policy needs, and verifies the decision.
 *
 * `panel` has a client and a callback for each agent. The first agent is the author. A round ends when all have answered, or
 * after `roundS` seconds. More than half of the agents must answer. `onTurn` gets each turn after its round; by default, an
 * agent that has not voted causes a warning.
 * @param {Iterable<Panelist>} panel
 * @param {string} question
 * @param {number} [roundS]
 * @param {{ options?: readonly string[], description?: string, onTurn?: (turn: Turn) => void }} [more]
 * @returns {Promise<PanelDecision>}
 */
export async function askPanel(panel, question, roundS = 60, { options = [], description = '', onTurn = warn } = {}) {
  const members = [...panel];
  const agents = members.map(([client]) => client.agent);
  const author = members[0]?.[0];
  if (!author || new Set(agents).size < agents.length) {
    throw new RangeError('a panel needs at least one agent, and each of them only once');
  }
  const hasCommittee = Boolean((await author.get('/status')).committee);
  if (!hasCommittee && !author.acceptUncertified) {
    throw new Undecided(NO_COMMITTEE);
  }
  if (hasCommittee && !author.genesis) {
    throw new TypeError('to verify decisions, the client needs the genesis document from somebody you trust');
  }
  const document = { type: 'decision', title: question, description, content: {}, open: true };
  const id = await author.propose({ ...document, ...await termsOf(author, agents, roundS, options) });
  /** @type {Turn[]} */
  const turns = [];
  let next = await afterRound(author, id, 0, roundS + CLOSING_S);
  while (typeof next === 'number') {
    const taken = await runRound(members, id, next, turns, roundS);
    turns.push(...taken);
    taken.forEach((turn) => onTurn(turn));
    next = await afterRound(author, id, next, roundS + CLOSING_S);
  }
  const { outcome } = next.statement;
  const winner = outcome === 'approved' ? next.result?.winner : undefined;
  const failures = turns.filter(({ reply }) => !reply);
  return { id, answer: options.length ? winner : ANSWERS[outcome], decision: next, turns, failures };
}

/**
 * Gives or corrects the right answer. Returns whether the panel learns from it, which it does only if all members were asked,
 * and the oracle has no vote.
 * @param {Client} oracle
 * @param {string} proposal
 * @param {string} answer
 * @returns {Promise<boolean>}
 */
export async function giveTruth(oracle, proposal, answer) {
  const path = `/proposals/${encodeURIComponent(proposal)}`;
  await oracle.act('give_truth', `POST ${path}/truth`, { answer }, { proposal });
  return (await oracle.get(path)).truth.in_records;
}

/**
 * Waits for the decision, or for a later round, whose number it returns.
 * @param {Client} author
 * @param {string} id
 * @param {number} number
 * @param {number} withinS
 */
async function afterRound(author, id, number, withinS) {
  const next = await author._waitFor(withinS, undefined, async (waitS) => {
    if (number) {
      await author._awaitNews(`/proposals/${id}/certificate?round=${number}&wait=${waitS}s`);
    }
    const decision = await decisionOn(author, id);
    if (decision) {
      return decision;
    }
    const { status, round } = await author.get(`/proposals/${id}`);
    return status === 'voting' && round > number ? Number(round) : undefined;
  });
  if (!next) {
    throw new Undecided(`round ${number} of ${id} has not ended in time; \`aegis doctor\` says why`);
  }
  return next;
}

/**
 * @param {Client} author
 * @param {string} id
 */
async function decisionOn(author, id) {
  try {
    return await author.wait(id, -1);
  } catch (error) {
    if (error instanceof Undecided) {
      return undefined;
    }
    throw error;
  }
}

/**
 * @param {Client} author
 * @param {string[]} agents
 * @param {number} roundS
 * @param {readonly string[]} options
 */
async function termsOf(author, agents, roundS, options) {
  const policy = await author.policy('standard');
  const [part = 0, whole = 1] = `${policy?.quorum_minimum}`.split('/').map(Number);
  return {
    voting_period_s: roundS * policy?.max_rounds,
    ...(options.length && { method: 'plurality', options, metadata: { aegis: { tie: 'undecided' } } }),
    ...(2 * part <= whole && { quorum: `${Math.floor(agents.length / 2) + 1}/${agents.length}` }),
    // A vote with named electors does not speak for the group.
    ...(!await areAllVoters(author, agents) && { electorate: agents }),
  };
}

/**
 * @param {Client} author
 * @param {string[]} agents
 */
async function areAllVoters(author, agents) {
  let space = 'default';
  for await (const { id, space: name } of author.each('/spaces', 'spaces')) {
    space = author.agent.startsWith(`${id}.`) ? name : space;
  }
  for await (const member of author.each(`/agents?space=${space}`, 'agents')) {
    const votes = ['active', 'restricted'].includes(member.status) && member.role !== 'reader' && member.weight;
    if (votes && !agents.includes(member.agent_id)) {
      return false;
    }
  }
  return true;
}

/**
 * @param {Panelist[]} members
 * @param {string} id
 * @param {number} round
 * @param {Turn[]} earlier
 * @param {number} roundS
 * @returns {Promise<Turn[]>}
 */
async function runRound(members, id, round, earlier, roundS) {
  const over = new AbortController();
  const { signal } = over;
  const timer = setTimeout(() => over.abort(new Error(`no answer within ${roundS} s`)), roundS * 1000);
  const turns = await Promise.all(members.map(async ([client, callback]) => {
    const { agent } = client;
    try {
      const read = await client.read(id);
      await client.get(`/proposals/${id}/electorate?agent=${encodeURIComponent(agent)}`);
      const others = earlier.filter((turn) => turn.reply && turn.agent !== agent);
      const asked = callback({ id, title: read.document.title, document: read.document, round, others, signal });
      const given = await unlessAborted(Promise.resolve(asked), signal);
      const reply = typeof given === 'string' ? { answer: given } : given;
      if (typeof reply?.answer !== 'string') {
        throw new TypeError("the callback has returned no answer; return one like 'for', or { answer, reason }");
      }
      await client.vote(read, reply.answer, { reason: reply.reason || undefined, confidence: reply.confidence });
      return { round, agent, reply };
    } catch (error) {
      return { round, agent, error };
    }
  }));
  clearTimeout(timer);
  return turns;
}

/** @param {Turn} turn */
function warn({ round, agent, reply, error }) {
  if (!reply) {
    console.warn(`${agent} has not voted in round ${round}: ${error}`);
  }
}
