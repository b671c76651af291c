// The keys of this browser, and the agents to which they belong. A key can sign, but no script can read it.

/**
 * `genesis` is the genesis document of the cluster. `registrar` is the registrar's address, and empty if the browser does
 * not know it. `type` is the agent's type. `isSignedOut` is true if pages must not sign in by themselves. `code` is a
 * recovery code that the member has not confirmed yet. `checkedReplacement` is the time of the last replacement key after
 * which the member has checked their devices. `ownPair` is about to replace the key of a recovery code. `ballots` are the
 * last ones that this browser has cast.
 *
 * While the browser joins, `link` is the digest of the link that it has used, `isInvited` tells an invitation from a
 * further device, and `isWaiting` says that the registrar has queued the key.
 * @typedef {{
 *   agent: string, cluster: string, genesis: string, pair: CryptoKeyPair, since: number, registrar: string,
 *   type: string, name?: string, isSignedOut?: boolean, code?: string, checkedReplacement?: string,
 *   link?: string, isInvited?: boolean, isWaiting?: boolean, ownPair?: CryptoKeyPair,
 *   ballots?: import('../restored.js').CastBallot[],
 * }} Identity
 */

const DATABASE = 'aegis';
const KEYS = 'keys';
// The identity with which pages read and sign.
const OWN = 'own';
// The beginnings of the names of other identities: those of other people who use this browser, and those that the cluster
// does not know yet. The agent's id follows.
export const OTHER_PERSON = 'person ';
export const JOINING = 'joining';

/**
 * @param {IDBTransactionMode} mode
 * @param {(keys: IDBObjectStore) => IDBRequest} act
 * @returns {Promise<any>}
 */
async function inDatabase(mode, act) {
  /** @type {IDBDatabase} */
  const database = await new Promise((resolve, reject) => {
    const opening = indexedDB.open(DATABASE, 1);
    opening.onupgradeneeded = () => opening.result.createObjectStore(KEYS);
    opening.onerror = () => reject(opening.error);
    opening.onsuccess = () => resolve(opening.result);
  });
  return new Promise((resolve, reject) => {
    const transaction = database.transaction(KEYS, mode);
    const request = act(transaction.objectStore(KEYS));
    transaction.oncomplete = () => resolve(request.result);
    transaction.onabort = () => reject(transaction.error);
  }).finally(() => database.close());
}

/**
 * @param {string} name
 * @returns {Promise<Identity | undefined>}
 */
export const readIdentity = (name = OWN) => inDatabase('readonly', (keys) => keys.get(name));

/** The identity of the page's reader. There is none after another tab has signed out, or switched to another person. */
export async function readerIdentity() {
  const identity = await readIdentity();
  return identity?.agent === document.documentElement.dataset.reader && !identity?.isSignedOut ? identity : undefined;
}

/**
 * @param {string} start the beginning of their names
 * @returns {Promise<Identity[]>}
 */
export const readIdentities = (start) => inDatabase('readonly', (keys) => keys.getAll(IDBKeyRange.bound(start, `${start}~`)));

/**
 * @param {Identity} identity
 * @param {string} name
 */
export const saveIdentity = (identity, name = OWN) => inDatabase('readwrite', (keys) => keys.put(identity, name));

/** @param {string} name */
export const forgetIdentity = (name = OWN) => inDatabase('readwrite', (keys) => keys.delete(name));
