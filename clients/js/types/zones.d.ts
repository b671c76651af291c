/**
 * Returns the setting `time_zone` for the other settings of a proposal.
 * @param {string} name the zone's name, like `Europe/Berlin`
 * @param {Record<string, any>} settings
 */
export declare function zoneOffsets(name: string, { opens_at: opens, repeats: { every, times, until } }: Record<string, any>): {
    name: string;
    offset_minutes: number;
    changes: {
        at: string;
        offset_minutes: number;
    }[];
};
/**
 * Adds the offsets to a document whose `time_zone` is only a name.
 * @param {Record<string, any>} document
 */
export declare function withZoneOffsets(document: Record<string, any>): {
    metadata: any;
};
