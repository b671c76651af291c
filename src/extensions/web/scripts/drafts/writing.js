// Keeps what an author has typed into the form for a proposal, and converts its times from the author's time zone.
//
// The fields are kept in the browser's history, with the page. So they are still there after Back, after a reload, and
// after the browser has signed in again. They are gone when the tab is closed.

import { zoneOffsets } from '../../../../../clients/js/zones.js';

// The fields are kept after a pause in typing of this length. Browsers limit how often a page may change its history.
const KEEP_AFTER_MS = 400;

/**
 * Sends kept fields to the server, which shows them again. While the page is loading, the answer takes its place in the
 * history, unless the reader has touched the page. Then Back returns here, and must lead to the form.
 * @param {[string, string][]} fields
 */
function resumeWriting(fields) {
  const form = Object.assign(document.createElement('form'), { method: 'post', action: '/propose' });
  form.append(...fields.map(([name, value]) => Object.assign(document.createElement('input'), { type: 'hidden', name, value })));
  document.body.append(form);
  history.replaceState({ fields: [...fields.filter(([name]) => name !== 'change'), ['change', 'yes']] }, '');
  form.submit();
}

/**
 * Shows a time in the browser's time zone, and sends its instant with the form.
 * @param {HTMLInputElement} local
 */
function enableLocalTime(local) {
  const instant = /** @type {HTMLInputElement} */ (local.nextElementSibling);
  const given = new Date(instant.value);
  if (given.getTime()) {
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
  let { resumes } = form.dataset;
  if (!resumes && history.state?.fields) {
    resumeWriting(history.state.fields);
    return;
  }
  form.querySelectorAll('[type=datetime-local]').forEach((local) => enableLocalTime(/** @type {HTMLInputElement} */ (local)));
  form.querySelectorAll('[data-zone]').forEach((zone) => { zone.textContent = Intl.DateTimeFormat().resolvedOptions().timeZone; });
  const keep = () => history.replaceState({ fields: [...new FormData(form), ...(resumes === 'check' ? [] : [['change', 'yes']])] }, '');
  let timer = 0;
  form.addEventListener('input', () => {
    resumes = 'change';
    clearTimeout(timer);
    timer = setTimeout(keep, KEEP_AFTER_MS);
  });
  form.addEventListener('focusout', () => resumes && keep());
  form.addEventListener('submit', () => sendTimeZone(form));
  form.addEventListener('submit', keep);
  // Following a link to a field would add a page to the history.
  form.querySelectorAll('[href^="#"]').forEach((link) => link.addEventListener('click', (event) => {
    event.preventDefault();
    const field = form.querySelector(link.getAttribute('href') ?? '');
    field?.closest('details')?.setAttribute('open', '');
    /** @type {HTMLElement | null | undefined} */ (field?.querySelector('input') ?? field)?.focus();
  }));
  if (resumes) {
    keep();
  }
}

document.querySelectorAll('form[data-resumes]').forEach((form) => enableWriting(/** @type {HTMLFormElement} */ (form)));
