// Writes times and numbers in the page's language, as is usual in the browser's region, and times in its time zone.

import { LANGUAGE } from './messages.js';

/**
 * Pages have Latin digits in every language.
 * @param {string} language
 */
export function localeOf(language = LANGUAGE) {
  try {
    const { region } = new Intl.Locale(navigator.language).maximize();
    return `${new Intl.Locale(language, { region, numberingSystem: 'latn' })}`;
  } catch {
    // Some browsers name their language with an invalid tag.
    return `${language}-u-nu-latn`;
  }
}

/** @param {number} number */
export const figure = (number) => number.toLocaleString(localeOf());

/**
 * @param {number} seconds since 1970
 * @param {string} [language]
 */
export const dateAndTime = (seconds, language) => (
  new Date(seconds * 1000).toLocaleString(localeOf(language), { dateStyle: 'long', timeStyle: 'short' })
);

/** @param {ParentNode} within */
export function localise(within) {
  const locale = localeOf();
  /** @param {HTMLElement} element @param {string} text */
  const write = (element, text) => Object.assign(element, { textContent: text, translate: false });
  for (const time of within.querySelectorAll('time')) {
    const moment = new Date(time.dateTime);
    const isFull = 'full' in time.dataset;
    const hasYear = isFull || moment.getFullYear() !== new Date().getFullYear();
    const isDay = !time.dateTime.includes('T');
    time.dir = 'auto';
    write(time, moment.toLocaleString(locale, isDay ? { dateStyle: 'long', timeZone: 'UTC' } : {
      weekday: 'long', day: 'numeric', month: 'long', hour: 'numeric', minute: '2-digit',
      year: hasYear ? 'numeric' : undefined, timeZoneName: isFull ? 'short' : undefined,
    }));
  }
  for (const number of within.querySelectorAll('data')) {
    // Small numbers are not marked, so all keep their digits. A string is formatted without rounding.
    const options = { minimumFractionDigits: number.value.split('.')[1]?.length ?? 0 };
    write(number, new Intl.NumberFormat(locale, options).format(/** @type {any} */ (number.value)));
  }
}
