export type TrustedSpace = {
    id: string;
    genesis: string;
    founded: import('./verifying.js').Founded[];
    acceptUncertified: boolean;
};
/**
 * A space, and the documents with which its decisions are verified.
 * @typedef {{ id: string, genesis: string, founded: import('./verifying.js').Founded[], acceptUncertified: boolean }} TrustedSpace
 */
/**
 * Returns the given id, or else that of the agent's space.
 * @param {string} agent
 * @param {string} [given]
 */
export declare function spaceId(agent: string, given?: string): string;
/**
 * Signs a pass for an agent of a space. A public cluster asks for none, and hides a private space from readers without one.
 * @param {import('./credentials.js').Credential} credential
 * @param {string} agent
 * @param {() => Promise<string>} clusterId
 */
export declare function readAsMember(credential: import('./credentials.js').Credential, agent: string, clusterId: () => Promise<string>): Promise<void>;
/**
 * Checks that a verdict file is genuine, and of this space.
 * @param {TrustedSpace} space
 * @param {import('./verifying.js').Members} file
 */
export declare function verifyIn({ id, genesis, founded, acceptUncertified }: TrustedSpace, file: import('./verifying.js').Members): Promise<import("./verdicts.js").Verdict>;
