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

/** @param {HTMLTimeElement | HTMLDataElement} element */
export function localise(element) {
  const locale = localeOf();
  element.translate = false;
  if (element instanceof HTMLDataElement) {
    // Small numbers are not marked, so all keep their digits. A string is formatted without rounding.
    const options = { minimumFractionDigits: element.value.split('.')[1]?.length ?? 0 };
    element.textContent = new Intl.NumberFormat(locale, options).format(/** @type {any} */ (element.value));
    return;
  }
  const [moment, isFull] = [new Date(element.dateTime), 'full' in element.dataset];
  const hasYear = isFull || moment.getFullYear() !== new Date().getFullYear();
  element.dir = 'auto';
  element.textContent = moment.toLocaleString(locale, element.dateTime.includes('T') ? {
    weekday: 'long', day: 'numeric', month: 'long', hour: 'numeric', minute: '2-digit',
    year: hasYear ? 'numeric' : undefined, timeZoneName: isFull ? 'short' : undefined,
  } : { dateStyle: 'long', timeZone: 'UTC' });
}
