export type Get = import('./rotation.js').Get;
export type Members = import('./verifying.js').Members;
export type Parameter = {
    name: string;
    value: any;
    version: number;
    proposal: string;
    incarnation: string;
    unproved: boolean;
};
export type Place = Pick<Parameter, 'incarnation' | 'version'>;
/**
 * @param {string} name
 * @param {string} space
 * @param {string} [part]
 */
export declare const parameterPath: (name: string, space: string, part?: string) => string;
/** @param {unknown} error */
export declare const isUnknownParameter: (error: unknown) => boolean;
export declare class ParameterReader {
    #private;
    /**
     * @param {import('./rotation.js').Rotation} nodes
     * @param {import('./spaces.js').TrustedSpace} space
     * @param {string} name
     * @param {Map<string, Place>} seen the newest place of each parameter that the client has read, by its path
     */
    constructor(nodes: import('./rotation.js').Rotation, space: import('./spaces.js').TrustedSpace, name: string, seen: Map<string, Place>);
    /** @param {number} withinS */
    present(withinS: number): Promise<Parameter>;
    /** @returns {AsyncGenerator<Parameter, void, void>} */
    versions(): AsyncGenerator<Parameter, void, void>;
}
