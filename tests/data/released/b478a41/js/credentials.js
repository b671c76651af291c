// The token or the read pass of a client. No credential goes to another machine without TLS, unless the user has named it.

import { listed } from './endpoints.js';
import { Unencrypted } from './errors.js';

const PASS_S = 3600;

/** @typedef {import('./signing.js').Key} Key */

/**
 * Signs a read pass or a draft pass.
 * @param {Key} key
 * @param {string} typ
 * @param {{ aud: string, sub: string | undefined, origin: string }} claims
 */
export function signPass(key, typ, claims) {
  const iat = Math.floor(Date.now() / 1000);
  return key.sign(typ, { ...claims, iat, exp: iat + PASS_S });
}

/**
 * Throws if others could read a credential on its way to this URL.
 * @param {string} url
 * @param {string | readonly string[]} [plainHttp] the hosts that may get it over plain HTTP; by default `AEGIS_PLAIN_HTTP`
 */
export function checkCredentialTo(url, plainHttp = /** @type {any} */ (globalThis).process?.env?.AEGIS_PLAIN_HTTP ?? '') {
  const bare = (/** @type {string} */ name) => name.replace(/^\[|\]$/g, '').toLowerCase();
  const { protocol, hostname } = new URL(url);
  const host = bare(hostname);
  if (protocol !== 'https:' && !/^(localhost|::1|127(\.\d+){3})$/.test(host) && !listed(plainHttp).map(bare).includes(host)) {
    throw new Unencrypted(
      `no credential is sent to ${host} over plain HTTP, where others could read it; write https://, or accept that with `
      + `plainHttp: ['${host}'] or AEGIS_PLAIN_HTTP=${host}`,
    );
  }
}

/** @typedef {{ token?: string, agent?: string, key?: Key, plainHttp?: string | readonly string[] }} CredentialOptions */

export class Credential {
  /** @type {Record<string, string>} */
  #headers = {};
  #nodes;
  #options;

  /**
   * @param {readonly string[]} nodes
   * @param {CredentialOptions} options
   */
  constructor(nodes, options) {
    this.#nodes = nodes;
    this.#options = options;
    if (options.token) {
      this.#use(options.token.trim());
    }
  }

  headers() {
    return this.#headers;
  }

  /**
   * Signs a new read pass, after a node has answered 401. Returns false if there is a token, or no key.
   * @param {() => Promise<string>} clusterId
   */
  async renew(clusterId) {
    const { token, agent, key } = this.#options;
    if (token || !agent || !key) {
      return false;
    }
    this.#use(await signPass(key, 'aegis-read+jws', { aud: await clusterId(), sub: agent, origin: '' }));
    return true;
  }

  /** @param {string} bearer */
  #use(bearer) {
    this.#nodes.forEach((node) => checkCredentialTo(node, this.#options.plainHttp));
    this.#headers = { authorization: `Bearer ${bearer}` };
  }
}
