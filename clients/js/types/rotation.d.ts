export type Get = (path: string) => Promise<any>;
/** @typedef {(path: string) => Promise<any>} Get */
export declare class Rotation {
    #private;
    waitS: number;
    /**
     * @param {readonly string[]} nodes
     * @param {(path: string, node: string) => Promise<string>} read
     * @param {number} waitS the time for which a node may wait for news
     * @param {AbortSignal} [signal]
     */
    constructor(nodes: readonly string[], read: (path: string, node: string) => Promise<string>, waitS: number, signal?: AbortSignal);
    /**
     * Returns the first answer. `ask` returns nothing if a node has no news. An error ends the search once more than half of
     * the nodes have one that does not pass by itself, or after `withinS`.
     * @template T
     * @param {(get: Get) => Promise<T | undefined>} ask
     * @param {number} [withinS]
     * @returns {Promise<T>}
     */
    first<T>(ask: (get: Get) => Promise<T | undefined>, withinS?: number): Promise<T>;
}
