/** @typedef {import('./signing.js').Key} Key */
/**
 * Signs a read pass or a draft pass.
 * @param {Key} key
 * @param {string} typ
 * @param {{ aud: string, sub: string | undefined, origin: string }} claims
 */
export function signPass(key: Key, typ: string, claims: {
    aud: string;
    sub: string | undefined;
    origin: string;
}): Promise<string>;
/**
 * Throws if others could read a credential on its way to this URL.
 * @param {string} url
 * @param {string | readonly string[]} [plainHttp] the hosts that may get it over plain HTTP; by default `AEGIS_PLAIN_HTTP`
 */
export function checkCredentialTo(url: string, plainHttp?: string | readonly string[]): void;
/** @typedef {{ token?: string, agent?: string, key?: Key, plainHttp?: string | readonly string[] }} CredentialOptions */
export class Credential {
    /**
     * @param {readonly string[]} nodes
     * @param {CredentialOptions} options
     */
    constructor(nodes: readonly string[], options: CredentialOptions);
    headers(): Record<string, string>;
    /**
     * Signs a new read pass, after a node has answered 401. Returns false if there is a token, or no key.
     * @param {() => Promise<string>} clusterId
     */
    renew(clusterId: () => Promise<string>): Promise<boolean>;
    #private;
}
export type Key = import("./signing.js").Key;
export type CredentialOptions = {
    token?: string;
    agent?: string;
    key?: Key;
    plainHttp?: string | readonly string[];
};
