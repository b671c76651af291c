// Drafts, comments and shared state. Any node serves them, also without a Raft majority.

import { BaseClient } from './base.js';
import { checkCredentialTo, signPass } from './credentials.js';
import { nodesOf } from './endpoints.js';
import { Refused } from './errors.js';
import { sha256 } from './signing.js';

const PAUSE_MS = 250;
// The longest time for which a node may delay its answer until there is a change.
const WAIT_S = 10;
const PATHS_WITH_PASS = /\/api\/v1\/consensus\/(drafts|shared|proposals\/[^/]+\/comments)/;

/** @typedef {Record<string, any>} Members */
/** @typedef {import('./errors.js').Request} Request */
/** @typedef {'title' | 'text' | 'options'} Field */
/** @typedef {'g_counter' | 'pn_counter' | 'or_set' | 'lww_register'} SharedType */
/** @typedef {ConstructorParameters<typeof BaseClient>} ClientArguments */
/** @typedef {(url: string, request: RequestInit) => Promise<Response>} Fetch */

/** Sends the requests of an agent with a draft pass, or with its token if it has no key. */
class Member {
  /** @type {ClientArguments} */
  #arguments;
  #cluster = '';

  /** @param {ClientArguments} given */
  constructor(given) {
    const [endpoints, , key, options] = given;
    if (key) {
      nodesOf(endpoints).forEach((node) => checkCredentialTo(node, options?.plainHttp));
    }
    this.#arguments = given;
    this.client = this.clientWith((url, request) => [url, request]);
  }

  /**
   * Returns a client whose requests pass through `change`.
   * @param {(url: string, request: RequestInit) => [string, RequestInit]} change
   */
  clientWith(change) {
    const [endpoints, agent, key, options = {}] = this.#arguments;
    /** @type {Fetch} */
    const send = options.fetch ?? ((url, request) => fetch(url, request));
    /** @type {Fetch} */
    const withPass = async (...asked) => {
      const [url, request] = change(...asked);
      if (!key || !PATHS_WITH_PASS.test(url)) {
        return send(url, request);
      }
      if (!this.#cluster) {
        const answer = options.genesis
          ? new Response(options.genesis)
          : await send(`${url.slice(0, url.search(PATHS_WITH_PASS))}/api/v1/consensus/genesis`, { signal: request.signal });
        if (!answer.ok) {
          return answer;
        }
        this.#cluster = await sha256(await answer.text());
      }
      const origin = globalThis.location?.origin ?? '';
      const pass = await signPass(key, 'aegis-draft+jws', { aud: this.#cluster, sub: agent, origin });
      return send(url, { ...request, headers: { ...request.headers, authorization: `DraftPass ${pass}` } });
    };
    return new BaseClient(endpoints, agent, key, { ...options, fetch: withPass });
  }

  /** @param {Request} request */
  async send(request) {
    const end = Date.now() + this.client.timeoutS * 1000;
    for (;;) {
      try {
        return await this.client.send(request);
      } catch (error) {
        // The node has not yet received the version from which the change was made.
        if (!(error instanceof Refused) || error.code !== 'unknown_version' || Date.now() > end) {
          throw error;
        }
      }
      await new Promise((done) => { setTimeout(done, PAUSE_MS); });
    }
  }

  /**
   * @param {string} path
   * @param {Members} members
   */
  post(path, members) {
    return this.send({ method: 'POST', path, body: JSON.stringify(members) });
  }

  /**
   * @param {string} path
   * @param {string} after
   */
  get(path, after = '') {
    // The wait must be shorter than the time that each node has to answer.
    const nodes = String(this.#arguments[0]).split(',').length;
    const waitS = Math.floor(Math.min(WAIT_S, this.client.timeoutS / (nodes + 1)));
    return this.client.get(after ? `${path}?after=${encodeURIComponent(after)}&wait=${waitS}s` : path);
  }

  /**
   * @param {string} path
   * @param {string} member
   */
  async all(path, member) {
    const items = [];
    for await (const item of this.client.each(path, member)) {
      items.push(item);
    }
    return items;
  }
}

/**
 * Writes proposals together with others, and comments on proposals. It takes the arguments of `Client`.
 *
 * A `draft` is what `create` or `read` has returned. `/openapi.json` describes it as `Draft`.
 */
export class Drafts {
  #member;

  /** @param {ClientArguments} given */
  constructor(...given) {
    this.#member = new Member(given);
  }

  /**
   * Starts a draft, whose owner is this agent.
   * @param {string} title
   * @param {string} [text]
   * @param {{ options?: string[], editors?: string[], method?: string, periodS?: number }} [settings]
   * @returns {Promise<Members>}
   */
  create(title, text = '', { options = [], editors, method, periodS } = {}) {
    return this.#member.post('/drafts', {
      id: crypto.randomUUID(), title, text, options: options.join('\n'), editors, method, period_s: periodS,
    });
  }

  /** Lists the drafts of the agent's space. */
  all() {
    return this.#member.all('/drafts', 'drafts');
  }

  /**
   * Reads a draft. With `after`, this waits some seconds for a change that this version lacks.
   * @param {string} id
   * @param {{ after?: string }} [options]
   * @returns {Promise<Members>}
   */
  read(id, { after } = {}) {
    return this.#member.get(pathOf(id), after);
  }

  /**
   * Changes a text, keeps what others have changed since, and returns the merged draft.
   * @param {Members} draft
   * @param {string} text
   * @param {{ field?: Field }} [options]
   */
  async edit(draft, text, { field = 'text' } = {}) {
    await this.#member.post(pathOf(draft.id, '/edits'), changeOf(draft, field, text));
    return this.read(draft.id);
  }

  /**
   * Suggests a new text, and returns the suggestion's id.
   * @param {Members} draft
   * @param {string} text
   * @param {{ field?: Field, note?: string }} [options]
   * @returns {Promise<string>}
   */
  async suggest(draft, text, { field = 'text', note } = {}) {
    return (await this.#member.post(pathOf(draft.id, '/suggestions'), { ...changeOf(draft, field, text), note })).id;
  }

  /**
   * @param {string} id
   * @param {string} suggestion
   */
  async accept(id, suggestion) {
    await this.#member.post(pathOf(id, '/suggestions/accept'), { suggestion });
  }

  /**
   * @param {string} id
   * @param {string} suggestion
   */
  async reject(id, suggestion) {
    await this.#member.post(pathOf(id, '/suggestions/reject'), { suggestion });
  }

  /** @param {string} id */
  async support(id, supports = true) {
    await this.#member.post(pathOf(id, '/support'), { supports });
  }

  /**
   * @param {string} id
   * @param {{ add?: string[], remove?: string[] }} change
   */
  async changeEditors(id, { add, remove }) {
    await this.#member.post(pathOf(id, '/editors'), { add, remove });
  }

  /**
   * An empty method and a period of 0 clear the setting.
   * @param {string} id
   * @param {{ method?: string, periodS?: number }} change
   */
  async changeSettings(id, { method, periodS }) {
    await this.#member.post(pathOf(id, '/settings'), { method, period_s: periodS });
  }

  /**
   * Keeps a copy of the texts, and returns its id.
   * @param {string} id
   * @returns {Promise<string>}
   */
  async keep(id, name = '') {
    return (await this.#member.post(pathOf(id, '/kept'), { id: crypto.randomUUID(), name })).id;
  }

  /**
   * @param {string} id
   * @returns {Promise<Members[]>}
   */
  async kept(id) {
    return (await this.#member.get(pathOf(id, '/kept'))).kept;
  }

  /**
   * Reads the comments on a draft or a proposal.
   * @param {string} id
   * @returns {Promise<Members[]>}
   */
  async comments(id) {
    return (await this.#member.get(pathOf(id, isProposal(id) ? '/comments' : ''))).comments;
  }

  /**
   * Comments on a draft or a proposal, and returns the comment's id.
   * @param {string} id
   * @param {string} text
   * @param {{ replyTo?: string }} [options]
   * @returns {Promise<string>}
   */
  async comment(id, text, { replyTo } = {}) {
    return (await this.#member.post(pathOf(id, '/comments'), { id: crypto.randomUUID(), text, reply_to: replyTo })).id;
  }

  /**
   * Deletes a comment, a suggestion or a kept copy.
   * @param {string} id
   * @param {string} comment
   */
  async deleteComment(id, comment) {
    await this.#member.post(pathOf(id, '/comments/delete'), { comment });
  }

  /** @param {string} id */
  async delete(id) {
    await this.#member.send({ method: 'DELETE', path: pathOf(id) });
  }

  /**
   * Signs and submits the draft as you have read it, and returns the proposal's id. This needs a key and a majority.
   *
   * `members` are added to the proposal's document, like `{ open: true }`. After `Refused`, read the draft again. After
   * `Unanswered`, call this again: a draft becomes only one proposal.
   * @param {Members} draft
   * @param {Members} [members]
   */
  submit(draft, members = {}) {
    const client = this.#member.clientWith((url, request) => {
      const body = `{"version":${JSON.stringify(draft.version)},"proposal":${request.body}}`;
      const isProposing = request.method === 'POST';
      return isProposing ? [url.replace(/\/proposals$/, pathOf(draft.id, '/submit')), { ...request, body }] : [url, request];
    });
    return client.propose(documentOf(draft, members), { name: draft.submission_id, exact: true });
  }

  /**
   * Sends a request again after `Unanswered`.
   * @param {Request} request
   */
  send(request) {
    return this.#member.send(request);
  }
}

/**
 * The counters, sets and registers of a space. It takes the arguments of `Client`.
 *
 * Each change returns the value that the node has afterwards. Other nodes may have changes that it lacks.
 */
export class SharedState {
  #member;

  /** @param {ClientArguments} given */
  constructor(...given) {
    this.#member = new Member(given);
  }

  /** Lists the names and types. */
  all() {
    return this.#member.all('/shared', 'objects');
  }

  /**
   * Creates an object unless it exists, and returns its value.
   * @param {string} name
   * @param {SharedType} type
   */
  async create(name, type) {
    return (await this.send({ method: 'PUT', path: sharedPathOf(name), body: JSON.stringify({ type }) })).value;
  }

  /** @param {string} name */
  async get(name) {
    return (await this.#member.get(sharedPathOf(name))).value;
  }

  /**
   * @param {string} name
   * @returns {Promise<number>}
   */
  increment(name, step = 1) {
    return this.#change(name, { increment: step });
  }

  /**
   * @param {string} name
   * @param {string} item
   * @returns {Promise<string[]>}
   */
  add(name, item) {
    return this.#change(name, { add: item });
  }

  /**
   * @param {string} name
   * @param {string} item
   * @returns {Promise<string[]>}
   */
  remove(name, item) {
    return this.#change(name, { remove: item });
  }

  /**
   * @param {string} name
   * @param {unknown} value
   */
  async set(name, value) {
    // With this time, the write never replaces a later one if it is sent again. A new register has none.
    const { write_time_ms: time } = await this.#member.get(sharedPathOf(name));
    return this.#change(name, { set: value, ...(time !== undefined && { time_ms: time }) });
  }

  /** @param {string} name */
  async delete(name) {
    await this.send({ method: 'DELETE', path: sharedPathOf(name) });
  }

  /**
   * Sends a request again after `Unanswered`.
   * @param {Request} request
   */
  send(request) {
    return this.#member.send(request);
  }

  /**
   * @param {string} name
   * @param {Members} change
   */
  async #change(name, change) {
    return (await this.#member.post(sharedPathOf(name), { id: crypto.randomUUID(), ...change })).value;
  }
}

/** @param {string} id */
const isProposal = (id) => id.startsWith('prop_');

/** @param {string} id */
const pathOf = (id, rest = '') => `/${isProposal(id) ? 'proposals' : 'drafts'}/${encodeURIComponent(id)}${rest}`;

/** @param {string} name */
const sharedPathOf = (name) => `/shared/${encodeURIComponent(name)}`;

/**
 * @param {Members} draft
 * @param {Field} field
 * @param {string} text
 */
const changeOf = (draft, field, text) => ({ id: crypto.randomUUID(), base: draft.version, field, old: draft[field], new: text });

/**
 * Returns the proposal of a draft. Its options have numbers as ids, since ids stay when a proposal is erased.
 * @param {Members} draft
 * @param {Members} members
 */
function documentOf(draft, members) {
  const title = draft.title.trim().replace(/\s+/g, ' ');
  const labels = String(draft.options).split('\n').map((line) => line.trim()).filter(Boolean);
  return {
    type: 'decision',
    title,
    description: draft.text.trim() || title,
    ...(draft.space !== 'default' && { space: draft.owner.split('.')[0] }),
    ...(draft.method && { method: draft.method }),
    ...(draft.period_s && { voting_period_s: draft.period_s }),
    ...(labels.length && { options: labels.map((_, index) => `option-${String(index + 1).padStart(2, '0')}`) }),
    ...members,
    content: { ...(labels.length && { alternatives: labels }), ...members.content },
    metadata: { ...members.metadata, draft: { id: draft.id, editors: [draft.owner, ...draft.editors] } },
  };
}
