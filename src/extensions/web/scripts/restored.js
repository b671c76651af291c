// Tells a member on the first page which of the ballots from this browser a restore has lost. The cluster cannot know them.

import { readerIdentity } from './keys/identity.js';
import { fetchWithPass } from './keys/pass.js';
import { updateIdentity } from './members/people.js';

/** @typedef {{ proposal: string, title: string, vote: string, at: number, incarnation?: string }} CastBallot */

const BALLOTS_KEPT = 100;

const incarnation = () => document.getElementById('live')?.dataset.stage?.split(' ')[0];

/** @type {(proposal: string, title: string, vote: string) => Promise<unknown>} */
export async function rememberBallot(proposal, title, vote) {
  const { agent, ballots = [] } = await readerIdentity() ?? {};
  const others = ballots.filter((ballot) => ballot.proposal !== proposal).slice(1 - BALLOTS_KEPT);
  return updateIdentity(agent, { ballots: [...others, { proposal, title, vote, at: Date.now(), incarnation: incarnation() }] });
}

/** @type {(agent: string, ballot: CastBallot) => Promise<boolean>} */
async function isLost(agent, { proposal, vote, at }) {
  const answer = await fetchWithPass(`/api/v1/consensus/agents/${agent}/votes?proposal=${proposal}`, { method: 'GET' });
  if (answer.status >= 500 || answer.status === 429) {
    throw new TypeError(`reading the ballots failed with the status ${answer.status}`);
  }
  /** @type {{ votes?: { vote_id: string, timestamp: string }[], code?: string }} */
  const { votes = [], code } = await answer.json();
  return code !== 'ballots_deleted' && !votes.some((cast) => cast.vote_id === vote || Date.parse(cast.timestamp) > at);
}

/** @param {HTMLElement} section */
export async function showLostBallots(section) {
  const { agent = '', ballots = [] } = await readerIdentity() ?? {};
  const [now, template] = [incarnation(), /** @type {HTMLTemplateElement} */ (section.querySelector('template'))];
  const earlier = ballots.filter((ballot) => ballot.incarnation !== now);
  const states = await Promise.all(earlier.map((ballot) => isLost(agent, ballot)));
  const lost = earlier.filter((_, place) => states[place]);
  /** @param {CastBallot[]} staying */
  const keep = (staying) => updateIdentity(agent, {
    ballots: [...staying, ...ballots.filter((ballot) => !lost.includes(ballot)).map((ballot) => ({ ...ballot, incarnation: now }))],
  });
  if (lost.length < earlier.length) await keep(lost);
  template.parentElement?.replaceChildren(template, ...lost.map(({ proposal, title }) => {
    const row = document.importNode(template.content, true);
    Object.assign(row.querySelector('a') ?? {}, { href: `/${proposal}`, textContent: title });
    return row;
  }));
  section.hidden = !lost.length;
  Object.assign(section.querySelector('button') ?? {}, { onclick: () => keep([]).then(() => { section.hidden = true; }) });
}
