// Reads the events of a cluster, also in browsers. `EventSource` cannot send a token, and gives up after status 503.

import { Credential } from './credentials.js';
import { nodesOf } from './endpoints.js';
import { Invalid, Refused, Unencrypted } from './errors.js';
import { sha256 } from './signing.js';
import { readAsMember } from './spaces.js';

const BASE = '/api/v1/consensus';
// A node sends something at least every 20 s. After this time without data, the connection is closed.
const SILENCE_S = 60;
// The pause before another node is asked. It doubles each time, up to the maximum.
const PAUSE_S = 0.5;
const PAUSE_MAX_S = 30;

/**
 * An event, as `GET /events` sends it.
 * @typedef {{ type: string, index: number, ordinal: number, time: string } & Record<string, any>} Event
 */

/**
 * Returns all events, without an end. If a connection ends, it continues with the next node and misses no event.
 *
 * `from` is the position of the first event, like `17.0`; `0.0` is the beginning, and the default is the next new
 * event. `proposal` limits the events to one proposal, and `signal` stops the generator. It throws `Refused` if no
 * node will ever answer, and `Invalid` for an event that it cannot read. Unless the cluster is public, give a `token`, or
 * an `agent` and its `key`.
 * @param {string | string[]} endpoints
 * @param {{ from?: string, proposal?: string, signal?: AbortSignal } & import('./credentials.js').CredentialOptions} [options]
 * @returns {AsyncGenerator<Event, void, void>}
 */
export async function* follow(endpoints, { from = '', proposal = '', signal, ...identity } = {}) {
  const nodes = nodesOf(endpoints);
  const credential = new Credential(nodes, identity);
  /** @type {Record<string, string>} */
  const headers = {};
  let pauseS = PAUSE_S;
  for (let turn = 0; ; turn += 1) {
    signal?.throwIfAborted();
    const connection = new Connection(`${nodes[turn % nodes.length]}${BASE}`, credential, headers, signal);
    try {
      await readAsMember(credential, identity.agent ?? '', () => connection.clusterId());
      from ||= await connection.present();
      const query = new URLSearchParams({ from, ...(proposal ? { proposal } : {}) });
      for await (const { id, event } of connection.messages(`/events?${query}`)) {
        // If this connection ends, the next one begins after this event.
        headers['last-event-id'] = id;
        pauseS = PAUSE_S;
        yield event;
      }
    } catch (error) {
      signal?.throwIfAborted();
      const isRefused = error instanceof Refused && ![408, 429].includes(error.status) && error.status < 500;
      if (isRefused || error instanceof Invalid || error instanceof Unencrypted) {
        throw error;
      }
    } finally {
      connection.close();
    }
    await sleep(pauseS, signal);
    pauseS = Math.min(2 * pauseS, PAUSE_MAX_S);
  }
}

/** A connection to a node, which ends if the node is silent. */
class Connection {
  #end = new AbortController();
  #stop = () => this.#end.abort();
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #silence;

  /**
   * @param {string} base
   * @param {Credential} credential
   * @param {Record<string, string>} headers
   * @param {AbortSignal | undefined} signal
   */
  constructor(base, credential, headers, signal) {
    this.base = base;
    this.credential = credential;
    this.headers = headers;
    this.signal = signal;
    signal?.addEventListener('abort', this.#stop);
  }

  async clusterId() {
    return sha256(await (await this.#fetch('/genesis')).text());
  }

  /** Returns the position of the next new event. */
  async present() {
    const status = await (await this.#ask('/status')).json();
    return `${status.applied_index + 1}.0`;
  }

  /**
   * Reads server-sent events (HTML standard). A node writes each `id` and each `data` in a single line.
   * @param {string} path
   */
  async* messages(path) {
    const { body } = await this.#ask(path);
    const reader = /** @type {ReadableStream<Uint8Array>} */ (body).getReader();
    const decoder = new TextDecoder();
    let text = '';
    for (;;) {
      const { done, value } = await reader.read();
      if (done) {
        return;
      }
      this.#heard();
      const messages = (text + decoder.decode(value, { stream: true })).split('\n\n');
      text = messages.pop() ?? '';
      // Comments begin with a colon, and messages that are no events have a type.
      for (const message of messages.filter((it) => !/^(:|event:)/.test(it))) {
        yield eventOf(message);
      }
    }
  }

  close() {
    clearTimeout(this.#silence);
    this.signal?.removeEventListener('abort', this.#stop);
    this.#stop();
  }

  /** @param {string} path */
  async #ask(path) {
    let answer = await this.#fetch(path);
    if (answer.status === 401 && await this.credential.renew(() => this.clusterId())) {
      await answer.body?.cancel();
      answer = await this.#fetch(path);
    }
    if (!answer.ok) {
      const text = await answer.text();
      throw new Refused({ detail: text, ...problemOf(text), status: answer.status });
    }
    return answer;
  }

  /** @param {string} path */
  #fetch(path) {
    this.#heard();
    const headers = { ...this.headers, ...this.credential.headers() };
    return fetch(`${this.base}${path}`, { headers, signal: this.#end.signal, cache: 'no-store' });
  }

  #heard() {
    clearTimeout(this.#silence);
    this.#silence = setTimeout(this.#stop, SILENCE_S * 1000);
  }
}

/**
 * @param {string} message
 * @returns {{ id: string, event: Event }}
 */
function eventOf(message) {
  const [, id = '', data = ''] = /^id: ([^\n]*)\ndata: (.*)$/s.exec(message) ?? [];
  try {
    return { id, event: JSON.parse(data) };
  } catch {
    throw new Invalid(`a node has sent an event that cannot be read: ${JSON.stringify(message.slice(0, 80))}`);
  }
}

/**
 * Returns the members of a problem document (RFC 9457), or none if the answer is not one.
 * @param {string} text
 * @returns {Record<string, any>}
 */
function problemOf(text) {
  try {
    return JSON.parse(text);
  } catch {
    return {};
  }
}

/**
 * @param {number} seconds
 * @param {AbortSignal | undefined} signal
 * @returns {Promise<void>}
 */
const sleep = (seconds, signal) => new Promise((done, fail) => {
  const end = () => {
    clearTimeout(timer);
    fail(signal?.reason);
  };
  const timer = setTimeout(() => {
    signal?.removeEventListener('abort', end);
    done();
  }, seconds * 1000);
  signal?.addEventListener('abort', end, { once: true });
});
