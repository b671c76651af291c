// Compares the settings that a page shows in words with the document that an author would sign.

/**
 * The words for the values of settings. `pages/proposing/choices.rs` has the same ones.
 * @type {Record<string, Record<string, string>>}
 */
const SETTING_WORDS = {
  method: {
    simple_majority: 'A simple majority',
    super_majority: 'At least two thirds',
    unanimous: 'Everybody must agree',
    confidence_weighted: 'Surer votes count more',
    quadratic: 'Voters spend credits',
    ranked_choice: 'The weakest drops out in turn',
    condorcet: 'The winner beats each other one',
    plurality: 'The most votes win',
    approval: 'The most accepted option wins',
    budget: 'Each voter has an equal share',
  },
  category: { significant: 'Significant', critical: 'Critical' },
  'metadata/aegis/results': { at_end: 'Hidden until voting ends', secret: 'Secret for ever' },
  open: { true: 'At once' },
  'electorate/types': { human: 'Only people' },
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
  const counted = (/** @type {number} */ count, units = '') => `${count} ${count === 1 ? units.slice(0, -1) : units}`;
  if (path in SETTING_WORDS) {
    return SETTING_WORDS[path]?.[value];
  }
  if (path === 'voting_period_s') {
    const units = Object.entries({ days: 86_400, hours: 3_600, minutes: 60 });
    const [unit, length] = units.find(([, seconds]) => value % seconds === 0) ?? ['seconds', 1];
    return counted(value / length, unit);
  }
  if (path.includes('/every/')) {
    return counted(value, path.split('/').pop());
  }
  if (Number.isInteger(value)) {
    return `${value}`.replace(/\B(?=(\d{3})+$)/g, '\u202f');
  }
  return [value].flat().join(', ').replace(/\/100$/, ' %');
}

/**
 * @param {Element} element
 * @param {string} path
 * @param {any} value
 */
function showsSetting(element, path, value) {
  if (path === 'electorate') {
    const linked = [...element.querySelectorAll('a')].map((link) => link.pathname.split('/').pop());
    return `${linked.sort()}` === `${[...value].sort()}`;
  }
  // Another script writes each time in the reader's time zone.
  const time = element.querySelector('time');
  return time ? Date.parse(time.dateTime) === Date.parse(value) : element.textContent === settingInWords(path, value);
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
  return isRight && new Set(elements.map((element) => element.dataset.setting)).size === settings.size;
}
