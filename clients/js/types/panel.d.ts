export type Members = import('./base.js').Members;
export type Client = import('./client.js').Client;
export type Decision = import('./verifying.js').Decision;
export type Reply = {
    answer: string;
    reason?: string;
    confidence?: number;
};
export type Turn = {
    round: number;
    agent: string;
    reply?: Reply;
    error?: unknown;
};
export type Question = {
    id: string;
    title: string;
    document: Members;
    round: number;
    others: Turn[];
    signal: AbortSignal;
};
export type PanelDecision = {
    id: string;
    answer?: string;
    decision: Decision;
    turns: Turn[];
    failures: Turn[];
};
export type Panelist = [Client, (question: Question) => string | Reply | Promise<string | Reply>];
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
export declare function askPanel(panel: Iterable<Panelist>, question: string, roundS?: number, { options, description, onTurn }?: {
    options?: readonly string[];
    description?: string;
    onTurn?: (turn: Turn) => void;
}): Promise<PanelDecision>;
/**
 * Gives or corrects the right answer. Returns whether the panel learns from it, which it does only if all members were asked,
 * and the oracle has no vote.
 * @param {Client} oracle
 * @param {string} proposal
 * @param {string} answer
 * @returns {Promise<boolean>}
 */
export declare function giveTruth(oracle: Client, proposal: string, answer: string): Promise<boolean>;
