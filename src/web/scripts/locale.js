// Writes times and numbers as is usual in the reader's language, and times in the reader's time zone.

/** @param {ParentNode} within */
export function localise(within) {
  /** @param {HTMLElement} element @param {string} text */
  const write = (element, text) => Object.assign(element, { textContent: text, lang: navigator.language, translate: false });
  for (const time of within.querySelectorAll('time')) {
    const moment = new Date(time.dateTime);
    const isOfThisYear = moment.getFullYear() === new Date().getFullYear();
    const isDay = !time.dateTime.includes('T');
    time.dir = 'auto';
    write(time, moment.toLocaleString(navigator.languages, isDay ? { dateStyle: 'long', timeZone: 'UTC' } : {
      weekday: 'long', day: 'numeric', month: 'long', hour: 'numeric', minute: '2-digit', year: isOfThisYear ? undefined : 'numeric',
    }));
  }
  for (const number of within.querySelectorAll('data')) {
    // Small numbers are not marked, so all keep their digits. A string is formatted without rounding.
    const options = { numberingSystem: 'latn', minimumFractionDigits: number.value.split('.')[1]?.length ?? 0 };
    write(number, new Intl.NumberFormat(navigator.languages, options).format(/** @type {any} */ (number.value)));
  }
}
