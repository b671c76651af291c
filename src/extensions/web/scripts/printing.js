// Offers to print a page, since the browsers of phones hide that command.

import { enhance } from './patching.js';

enhance('[data-print]', (/** @type {HTMLElement} */ button) => {
  button.hidden = false;
  button.addEventListener('click', () => print());
});

// The minutes of a day begin and end at the reader's midnight.
enhance('form:has([data-utc-offset])', (/** @type {HTMLFormElement} */ form) => form.addEventListener('formdata', ({ formData }) => {
  formData.set('offset', String(-60 * new Date(`${formData.get('to')}T12:00`).getTimezoneOffset()));
}));

// Paper has no links, and only the browser knows the address of the site.
enhance('[data-address]', (/** @type {HTMLElement} */ path) => path.prepend(location.origin));
