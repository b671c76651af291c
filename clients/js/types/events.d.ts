export type Event = {
    type: string;
    index: number;
    ordinal: number;
    time: string;
} & Record<string, any>;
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
export declare function follow(endpoints: string | string[], { from, proposal, signal, ...identity }?: {
    from?: string;
    proposal?: string;
    signal?: AbortSignal;
} & import('./credentials.js').CredentialOptions): AsyncGenerator<Event, void, void>;
