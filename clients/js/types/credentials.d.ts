export type Key = import('./signing.js').Key;
/** @typedef {import('./signing.js').Key} Key */
/**
 * Signs a read pass or a draft pass.
 * @param {Key} key
 * @param {string} typ
 * @param {{ aud: string, sub: string | undefined, origin: string }} claims
 */
export declare function signPass(key: Key, typ: string, claims: {
    aud: string;
    sub: string | undefined;
    origin: string;
}): Promise<string>;
/**
 * Throws if others could read a credential on its way to this URL.
 * @param {string} url
 * @param {string | readonly string[]} [plainHttp] the hosts that may get it over plain HTTP; by default `AEGIS_PLAIN_HTTP`
 */
export declare function checkCredentialTo(url: string, plainHttp?: string | readonly string[]): void;
export type CredentialOptions = {
    token?: string;
    agent?: string;
    key?: Key;
    plainHttp?: string | readonly string[];
};
/** @typedef {{ token?: string, agent?: string, key?: Key, plainHttp?: string | readonly string[] }} CredentialOptions */
export declare class Credential {
    #private;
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
}
