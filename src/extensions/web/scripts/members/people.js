// Several people can keep their keys in one browser. Pages read and sign as one of them.

import { forgetIdentity, JOINING, OTHER_PERSON, readIdentity, saveIdentity } from '../keys/identity.js';

/** @typedef {import('../keys/identity.js').Identity} Identity */

/**
 * Changes the identity of this browser while no other tab does. Otherwise one could overwrite a key.
 * @param {(own: Identity | undefined) => Promise<unknown>} change
 */
const changeOwn = (change) => navigator.locks.request('aegis-keys', async () => change(await readIdentity()));

/**
 * Lets pages read and sign as this person. The browser keeps the key of the person who used it before.
 * @param {Identity} identity
 */
export const switchTo = (identity) => changeOwn(async (before) => {
  if (before && before.agent !== identity.agent) {
    await saveIdentity(before, OTHER_PERSON + before.agent);
  }
  await saveIdentity({ ...identity, isSignedOut: false });
  await forgetIdentity(OTHER_PERSON + identity.agent);
});

/**
 * Changes what the browser knows about a person, unless somebody else uses it by now.
 * @param {string | undefined} agent
 * @param {Partial<Identity>} changes
 */
export const updateIdentity = (agent, changes) => changeOwn(async (own) => (
  own && own.agent === agent && saveIdentity({ ...own, ...changes })
));

/**
 * Deletes a person's key, unless somebody else uses the browser by now.
 * @param {string} agent
 */
export const forgetPerson = (agent) => changeOwn(async (own) => own?.agent === agent && forgetIdentity());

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
