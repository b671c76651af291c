// Lists the offsets of a time zone for a recurring vote. Nodes never look a zone up, since their data can differ.

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
const YEAR_MS = 366 * DAY_MS;
const CHANGES_MAX = 200;
/** @type {Record<string, number>} */
const LONGEST_MS = { days: DAY_MS, weeks: 7 * DAY_MS, months: 31 * DAY_MS };

/**
 * Returns the setting `time_zone` for the other settings of a proposal.
 * @param {string} name the zone's name, like `Europe/Berlin`
 * @param {Record<string, any>} settings
 */
export function zoneOffsets(name, { opens_at: opens, repeats: { every = {}, times = 0, until = '' } = {} }) {
  const format = new Intl.DateTimeFormat('en', { timeZone: name, timeZoneName: 'longOffset' });
  const offsetAt = (/** @type {number} */ time) => {
    const [, sign = '', hours = 0, minutes = 0] = /GMT(.)(\d+):(\d+)/.exec(format.format(time)) ?? [];
    return (sign === '-' ? -1 : 1) * (60 * Number(hours) + Number(minutes));
  };
  const start = Math.floor((opens ? Date.parse(opens) : Date.now()) / MINUTE_MS) * MINUTE_MS;
  const interval = Object.entries(every).reduce((sum, [unit, count]) => sum + count * (LONGEST_MS[unit] ?? 0), 0);
  // Without a set time, the first vote may stay a draft for long.
  const last = until ? Date.parse(until) : start + times * interval + (opens ? 0 : YEAR_MS);
  const changes = [];
  let offset = offsetAt(start);
  for (let day = start; day < Math.min(last, start + 100 * YEAR_MS) && changes.length < CHANGES_MAX; day += DAY_MS) {
    if (offsetAt(day + DAY_MS) !== offset) {
      const at = firstChange(day, offsetAt);
      offset = offsetAt(at);
      changes.push({ at: new Date(at).toISOString().replace('.000', ''), offset_minutes: offset });
    }
  }
  return { name, offset_minutes: offsetAt(start), changes: changes.filter(({ at }) => Date.parse(at) <= last) };
}

/**
 * Finds the minute in which the offset changes, within a day from `before`.
 * @param {number} before
 * @param {(time: number) => number} offsetAt
 */
function firstChange(before, offsetAt) {
  let [low, high] = [0, DAY_MS / MINUTE_MS];
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    [low, high] = offsetAt(before + middle * MINUTE_MS) === offsetAt(before) ? [middle, high] : [low, middle];
  }
  return before + high * MINUTE_MS;
}

/**
 * Adds the offsets to a document whose `time_zone` is only a name.
 * @param {Record<string, any>} document
 */
export function withZoneOffsets(document) {
  const { metadata } = document;
  const aegis = { ...metadata.aegis, time_zone: zoneOffsets(metadata.aegis.time_zone, metadata.aegis) };
  return { ...document, metadata: { ...metadata, aegis } };
}
