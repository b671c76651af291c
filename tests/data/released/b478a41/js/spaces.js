// The space whose decisions a program reads. The program chooses it, and no node can.

import { Invalid, Unencrypted } from './errors.js';
import { verifyVerdict } from './verdicts.js';

/**
 * A space, and the documents with which its decisions are verified.
 * @typedef {{ id: string, genesis: string, founded: import('./verifying.js').Founded[], acceptUncertified: boolean }} TrustedSpace
 */

/**
 * Returns the given id, or else that of the agent's space.
 * @param {string} agent
 * @param {string} [given]
 */
export function spaceId(agent, given) {
  if (!given) {
    return /^([0-9a-f]{16})\./.exec(agent)?.[1] ?? 'default';
  }
  if (!/^(default|[0-9a-f]{16})$/.test(given)) {
    throw new RangeError(`'${given}' is not the id of a space; \`aegis space list\` shows the ids`);
  }
  return given;
}

/**
 * Signs a pass for an agent of a space. A public cluster asks for none, and hides a private space from readers without one.
 * @param {import('./credentials.js').Credential} credential
 * @param {string} agent
 * @param {() => Promise<string>} clusterId
 */
export async function readAsMember(credential, agent, clusterId) {
  if (credential.headers().authorization || spaceId(agent) === 'default') {
    return;
  }
  await credential.renew(clusterId).catch((error) => {
    if (!(error instanceof Unencrypted)) {
      throw error;
    }
  });
}

/**
 * Checks that a verdict file is genuine, and of this space.
 * @param {TrustedSpace} space
 * @param {import('./verifying.js').Members} file
 */
export async function verifyIn({ id, genesis, founded, acceptUncertified }, file) {
  const verdict = await verifyVerdict(JSON.stringify(file), genesis, founded, acceptUncertified);
  if (verdict.statement.space !== id) {
    throw new Invalid(`the verdict ${verdict.id} does not belong to the space ${id}`);
  }
  return verdict;
}
