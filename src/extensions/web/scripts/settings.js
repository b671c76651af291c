// Compares the settings that a page shows in words with the document that an author would sign.

import { zoneOffsets } from '../../../../clients/js/zones.js';
import { say } from './messages.js';

const ZONE_PATH = 'metadata/aegis/time_zone';

/**
 * The words for the values of settings. `pages/proposing/choices.rs` names the same messages.
 * @type {Record<string, Record<string, string>>}
 */
const SETTING_WORDS = {
  method: {
    simple_majority: say('setting-simple-majority'),
    super_majority: say('setting-least-two-thirds'),
    unanimous: say('setting-everybody-must-agree'),
    confidence_weighted: say('setting-surer-votes-count-more'),
    quadratic: say('setting-voters-spend-credits'),
    ranked_choice: say('setting-weakest-drops-out-turn'),
    condorcet: say('setting-winner-beats-each'),
    plurality: say('setting-most-votes-win'),
    approval: say('setting-most-approvals-win'),
    budget: say('setting-each-voter-equal-share'),
  },
  category: { significant: say('setting-significant'), critical: say('setting-critical') },
  'metadata/aegis/results': {
    always: say('setting-visible-once'),
    at_end: say('setting-hidden-until-voting-ends'),
    secret: say('setting-secret'),
  },
  'metadata/aegis/tie': { undecided: say('setting-tie-decides-nothing'), by_id: say('setting-one-listed-first-wins') },
  'metadata/aegis/complete': { true: say('setting-spent-raising-shares') },
  'metadata/aegis/majority': {
    absolute: say('setting-more-than-half-votes'),
    present: say('setting-majority-all-who-present'),
  },
  'metadata/aegis/none_of_these': { true: say('setting-seat-stays-empty') },
  open: { true: say('setting-once') },
  'electorate/types': { human: say('setting-only-people') },
};

/** @type {Record<string, (count: number) => string>} */
const COUNTED = {
  months: (count) => say('time-months', { count }),
  weeks: (count) => say('time-weeks', { count }),
  days: (count) => say('time-days', { count }),
  hours: (count) => say('time-hours', { count }),
  minutes: (count) => say('time-minutes', { count }),
  seconds: (count) => say('time-seconds', { count }),
};

// `differences` compares the texts and the names of the options. The cluster accepts only the author's own space.
const NOT_SETTINGS = ['title', 'description', 'justification', 'content/alternatives', 'space'];

/**
 * Lists each setting with its place in the document.
 * @param {any} value
 * @returns {[string, any][]}
 */
function settingsOf(value, path = '') {
  if (NOT_SETTINGS.includes(path) || (path === 'type' && value === 'decision')) {
    return [];
  }
  if (path === 'options') {
    return value.flatMap((/** @type {any} */ { id, cost }) => (id ? [[`cost/${id}`, cost]] : []));
  }
  if (path === ZONE_PATH) {
    return [[path, value.name]];
  }
  if (typeof value !== 'object' || Array.isArray(value)) {
    return [[path, value]];
  }
  return Object.entries(value).flatMap(([name, part]) => settingsOf(part, path ? `${path}/${name}` : name));
}

/**
 * @param {string} path
 * @param {any} value
 */
function settingInWords(path, value) {
  if (path in SETTING_WORDS) {
    return SETTING_WORDS[path]?.[value];
  }
  if (['voting_period_s', 'metadata/aegis/hold_s', 'metadata/review/after_s'].includes(path)) {
    const units = Object.entries({ days: 86_400, hours: 3_600, minutes: 60 });
    const [unit, length] = units.find(([, seconds]) => value % seconds === 0) ?? ['seconds', 1];
    return COUNTED[unit]?.(value / length);
  }
  if (path === 'metadata/review/expect') {
    return value;
  }
  if (path.includes('/every/')) {
    return COUNTED[path.split('/').pop() ?? '']?.(value);
  }
  if (Number.isInteger(value)) {
    return `${value}`.replace(/\B(?=(\d{3})+$)/g, '\u202f');
  }
  const [, digits, zeros = ''] = /^(\d+)\/100(0*)$/.exec(value) ?? [];
  return digits ? `${(Number(digits) / 10 ** zeros.length).toFixed(zeros.length)} %` : [value].flat().join(', ');
}

/**
 * @param {Element} element
 * @param {string} path
 * @param {any} value
 */
function showsSetting(element, path, value) {
  if (['electorate', 'metadata/draft/editors'].includes(path)) {
    const linked = [...element.querySelectorAll('a')].map((link) => link.pathname.split('/').pop());
    return `${linked.sort()}` === `${[...value].sort()}`;
  }
  if (['metadata/aegis/meeting', 'metadata/aegis/amends'].includes(path)) {
    return element.querySelector('a')?.pathname.split('/').pop() === value;
  }
  // Another script writes each time in the reader's time zone.
  const time = element.querySelector('time');
  return time ? Date.parse(time.dateTime) === Date.parse(value) : element.textContent === settingInWords(path, value);
}

/**
 * Returns whether the offsets in a document are those of the time zone that it names, which is all that the page shows.
 * @param {Record<string, any>} settings
 */
function hasOffsetsOfZone(settings) {
  const numbers = (/** @type {any} */ { offset_minutes: first, changes }) => (
    `${[first, changes.map((/** @type {any} */ change) => [Date.parse(change.at), change.offset_minutes])]}`
  );
  const zone = settings.time_zone;
  const isOwn = zone?.name === Intl.DateTimeFormat().resolvedOptions().timeZone;
  return !zone || (isOwn && numbers(zone) === numbers(zoneOffsets(zone.name, settings)));
}

/**
 * Returns whether the page shows every setting of a document, and no other.
 * @param {ParentNode} page
 * @param {Record<string, any>} document
 */
export function showsSettings(page, document) {
  const settings = new Map(settingsOf(document));
  const elements = [.../** @type {NodeListOf<HTMLElement>} */ (page.querySelectorAll('[data-setting]'))];
  const isRight = elements.every((element) => {
    const path = element.dataset.setting ?? '';
    return settings.has(path) && element.checkVisibility?.() !== false && showsSetting(element, path, settings.get(path));
  });
  return isRight && hasOffsetsOfZone(document.metadata?.aegis ?? {})
    && new Set(elements.map((element) => element.dataset.setting)).size === settings.size;
}
