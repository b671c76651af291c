// Several people can keep their keys in one browser. Pages read and sign as one of them.

import { forgetIdentity, JOINING, OTHER_PERSON, readIdentity, saveIdentity } from './identity.js';

/** @typedef {import('./identity.js').Identity} Identity */

/**
 * Lets pages read and sign as this person. The browser keeps the key of the person who used it before.
 * @param {Identity} identity
 */
export async function switchTo(identity) {
  const before = await readIdentity();
  if (before && before.agent !== identity.agent) {
    await saveIdentity(before, OTHER_PERSON + before.agent);
  }
  await saveIdentity({ ...identity, isSignedOut: false });
  await forgetIdentity(OTHER_PERSON + identity.agent);
}

/**
 * Changes what the browser knows about a person, unless somebody else uses it by now.
 * @param {string | undefined} agent
 * @param {Partial<Identity>} changes
 */
export async function updateIdentity(agent, changes) {
  const identity = await readIdentity();
  if (identity && identity.agent === agent) {
    await saveIdentity({ ...identity, ...changes });
  }
}

/**
 * Stores the name of the page's reader, under which others find this person in the browser.
 * @param {HTMLElement} page
 */
export const rememberName = ({ dataset: { name } }) => name && updateIdentity(document.documentElement.dataset.reader, { name });

/** @param {Identity} identity */
export const saveJoining = (identity) => saveIdentity(identity, JOINING + identity.agent);

/** @param {Identity} identity */
export async function forgetJoining({ agent }) {
  await forgetIdentity(JOINING + agent);
  // Earlier versions stored a single such identity, without the agent's id in its name.
  if ((await readIdentity(JOINING))?.agent === agent) {
    await forgetIdentity(JOINING);
  }
}
