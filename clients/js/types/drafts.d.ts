import { BaseClient } from './base.js';
export type Members = Record<string, any>;
export type Request = import('./errors.js').Request;
export type Field = 'title' | 'text' | 'options';
export type SharedType = 'g_counter' | 'pn_counter' | 'or_set' | 'lww_register';
export type ClientArguments = ConstructorParameters<typeof BaseClient>;
export type Fetch = (url: string, request: RequestInit) => Promise<Response>;
/**
 * Writes proposals together with others, and comments on proposals. It takes the arguments of `Client`.
 *
 * A `draft` is what `create` or `read` has returned. `/openapi.json` describes it as `Draft`.
 */
export declare class Drafts {
    #private;
    /** @param {ClientArguments} given */
    constructor(...given: ClientArguments);
    /**
     * Starts a draft, whose owner is this agent.
     * @param {string} title
     * @param {string} [text]
     * @param {{ options?: string[], editors?: string[], method?: string, periodS?: number }} [settings]
     * @returns {Promise<Members>}
     */
    create(title: string, text?: string, { options, editors, method, periodS }?: {
        options?: string[];
        editors?: string[];
        method?: string;
        periodS?: number;
    }): Promise<Members>;
    /** Lists the drafts of the agent's space. */
    all(): Promise<import("./base.js").Members[]>;
    /**
     * Reads a draft. With `after`, this waits some seconds for a change that this version lacks.
     * @param {string} id
     * @param {{ after?: string }} [options]
     * @returns {Promise<Members>}
     */
    read(id: string, { after }?: {
        after?: string;
    }): Promise<Members>;
    /**
     * Changes a text, keeps what others have changed since, and returns the merged draft.
     * @param {Members} draft
     * @param {string} text
     * @param {{ field?: Field }} [options]
     */
    edit(draft: Members, text: string, { field }?: {
        field?: Field;
    }): Promise<Members>;
    /**
     * Suggests a new text, and returns the suggestion's id.
     * @param {Members} draft
     * @param {string} text
     * @param {{ field?: Field, note?: string }} [options]
     * @returns {Promise<string>}
     */
    suggest(draft: Members, text: string, { field, note }?: {
        field?: Field;
        note?: string;
    }): Promise<string>;
    /**
     * @param {string} id
     * @param {string} suggestion
     */
    accept(id: string, suggestion: string): Promise<void>;
    /**
     * @param {string} id
     * @param {string} suggestion
     */
    reject(id: string, suggestion: string): Promise<void>;
    /** @param {string} id */
    support(id: string, supports?: boolean): Promise<void>;
    /**
     * @param {string} id
     * @param {{ add?: string[], remove?: string[] }} change
     */
    changeEditors(id: string, { add, remove }: {
        add?: string[];
        remove?: string[];
    }): Promise<void>;
    /**
     * An empty method and a period of 0 clear the setting.
     * @param {string} id
     * @param {{ method?: string, periodS?: number }} change
     */
    changeSettings(id: string, { method, periodS }: {
        method?: string;
        periodS?: number;
    }): Promise<void>;
    /**
     * Keeps a copy of the texts, and returns its id.
     * @param {string} id
     * @returns {Promise<string>}
     */
    keep(id: string, name?: string): Promise<string>;
    /**
     * @param {string} id
     * @returns {Promise<Members[]>}
     */
    kept(id: string): Promise<Members[]>;
    /**
     * Reads the comments on a draft or a proposal.
     * @param {string} id
     * @returns {Promise<Members[]>}
     */
    comments(id: string): Promise<Members[]>;
    /**
     * Comments on a draft or a proposal, and returns the comment's id.
     * @param {string} id
     * @param {string} text
     * @param {{ replyTo?: string }} [options]
     * @returns {Promise<string>}
     */
    comment(id: string, text: string, { replyTo }?: {
        replyTo?: string;
    }): Promise<string>;
    /**
     * Deletes a comment, a suggestion or a kept copy.
     * @param {string} id
     * @param {string} comment
     */
    deleteComment(id: string, comment: string): Promise<void>;
    /** @param {string} id */
    delete(id: string): Promise<void>;
    /**
     * Signs and submits the draft as you have read it, and returns the proposal's id. This needs a key and a majority.
     *
     * `members` are added to the proposal's document, like `{ open: true }`. After `Refused`, read the draft again. After
     * `Unanswered`, call this again: a draft becomes only one proposal.
     * @param {Members} draft
     * @param {Members} [members]
     */
    submit(draft: Members, members?: Members): Promise<string>;
    /**
     * Sends a request again after `Unanswered`.
     * @param {Request} request
     */
    send(request: Request): Promise<any>;
}
/**
 * The counters, sets and registers of a space. It takes the arguments of `Client`.
 *
 * Each change returns the value that the node has afterwards. Other nodes may have changes that it lacks.
 */
export declare class SharedState {
    #private;
    /** @param {ClientArguments} given */
    constructor(...given: ClientArguments);
    /** Lists the names and types. */
    all(): Promise<import("./base.js").Members[]>;
    /**
     * Creates an object unless it exists, and returns its value.
     * @param {string} name
     * @param {SharedType} type
     */
    create(name: string, type: SharedType): Promise<any>;
    /** @param {string} name */
    get(name: string): Promise<any>;
    /**
     * @param {string} name
     * @returns {Promise<number>}
     */
    increment(name: string, step?: number): Promise<number>;
    /**
     * @param {string} name
     * @param {string} item
     * @returns {Promise<string[]>}
     */
    add(name: string, item: string): Promise<string[]>;
    /**
     * @param {string} name
     * @param {string} item
     * @returns {Promise<string[]>}
     */
    remove(name: string, item: string): Promise<string[]>;
    /**
     * @param {string} name
     * @param {unknown} value
     */
    set(name: string, value: unknown): Promise<any>;
    /** @param {string} name */
    delete(name: string): Promise<void>;
    /**
     * Sends a request again after `Unanswered`.
     * @param {Request} request
     */
    send(request: Request): Promise<any>;
}
