// Converts the times in the form for a proposal from the author's time zone.

import { zoneOffsets } from '../../../../../clients/js/zones.js';

/**
 * Shows a time in the browser's time zone, and sends its instant with the form.
 * @param {HTMLInputElement} local
 */
function enableLocalTime(local) {
  const instant = /** @type {HTMLInputElement} */ (local.nextElementSibling);
  const given = new Date(instant.value);
  if (given.getTime() && local.value === local.defaultValue) {
    local.value = new Date(given.getTime() - given.getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
  }
  // A date without an offset is read with the offset of its own day.
  const convert = () => { instant.value = new Date(local.value).toJSON() ?? ''; };
  instant.disabled = false;
  local.addEventListener('input', convert);
  local.form?.addEventListener('submit', convert);
  convert();
  // A browser does not send a form with half a time, so the author must see it.
  local.addEventListener('invalid', () => {
    local.closest('details')?.setAttribute('open', '');
    if (!local.offsetParent) {
      local.value = '';
    }
  });
}

/**
 * Reads a number with the digits that explain/sums.rs accepts.
 * @param {unknown} typed
 */
const numberIn = (typed) => Number(`${typed}`.replace(/[\u0660-\u0669\u06f0-\u06f9\u0966-\u096f\uff10-\uff19]/g, (digit) => (
  `${Math.min(...[0x660, 0x6f0, 0x966, 0xff10].map((zero) => digit.charCodeAt(0) - zero).filter((value) => value >= 0))}`
)));

/**
 * Sends the offsets of the browser's time zone with a vote that repeats.
 * @param {HTMLFormElement} form
 */
function sendTimeZone(form) {
  const field = /** @type {HTMLInputElement | null} */ (form.querySelector('[name=time-zone]'));
  const typed = Object.fromEntries(new FormData(form));
  if (field && typed.every) {
    const repeats = { every: { [`${typed.unit}`]: numberIn(typed.every) }, times: numberIn(typed.times), until: typed['until-instant'] };
    const opens = typed.start === 'later' && typed['opens-instant'];
    field.value = JSON.stringify(zoneOffsets(Intl.DateTimeFormat().resolvedOptions().timeZone, { opens_at: opens || undefined, repeats }));
    field.disabled = false;
  }
}

/** @param {HTMLFormElement} form */
function enableWriting(form) {
  form.querySelectorAll('[type=datetime-local]').forEach((local) => enableLocalTime(/** @type {HTMLInputElement} */ (local)));
  form.querySelectorAll('[data-zone]').forEach((zone) => { zone.textContent = Intl.DateTimeFormat().resolvedOptions().timeZone; });
  form.addEventListener('submit', () => sendTimeZone(form));
  // Following a link to a field would add a page to the history.
  form.querySelectorAll('[href^="#"]').forEach((link) => link.addEventListener('click', (event) => {
    event.preventDefault();
    const field = form.querySelector(link.getAttribute('href') ?? '');
    field?.closest('details')?.setAttribute('open', '');
    /** @type {HTMLElement | null | undefined} */ (field?.querySelector('input') ?? field)?.focus();
  }));
}

document.querySelectorAll('form[action^="/propose"]').forEach((form) => enableWriting(/** @type {HTMLFormElement} */ (form)));
// Back and a reload then ask for the form, instead of offering to send it again.
history.replaceState(null, '');
