// Offers to print a page, since the browsers of phones hide that command.

for (const button of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('[data-print]'))) {
  button.hidden = false;
  button.addEventListener('click', () => print());
}

// The minutes of a day begin and end at the reader's midnight.
for (const field of /** @type {NodeListOf<HTMLInputElement>} */ (document.querySelectorAll('[data-utc-offset]'))) {
  field.form?.addEventListener('submit', () => {
    const day = new Date(`${new FormData(field.form ?? undefined).get('to')}T12:00`);
    field.value = String(-60 * day.getTimezoneOffset());
  });
}

// Paper has no links, and only the browser knows the address of the site.
for (const path of document.querySelectorAll('[data-address]')) {
  path.prepend(location.origin);
}
