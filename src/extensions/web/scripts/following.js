// Keeps a page up to date, as pages/live.rs describes.

import { localise } from './locale.js';
import { DENIED, renewPass } from './keys/pass.js';
import { showState } from './reading.js';
import { pause, requestPage } from './requests.js';

// While a node does not answer, the page asks again after this time.
const ASK_AGAIN_MS = 5_000;

/**
 * Replaces a part. What the reader has unfolded stays open, and the focus stays where it is.
 * @param {HTMLElement} shown
 * @param {HTMLElement} fresh
 */
export function replacePart(shown, fresh) {
  /** @param {HTMLElement} part @returns {HTMLElement[]} */
  const controls = (part) => [.../** @type {NodeListOf<HTMLElement>} */ (part.querySelectorAll('a, summary, button, input, select, [tabindex]'))];
  /** @param {HTMLElement} control */
  const twin = (control) => {
    /** @param {HTMLElement} other */
    const isAlike = (other) => other.tagName === control.tagName && ['href', 'value'].every((name) => other.getAttribute(name) === control.getAttribute(name));
    return controls(fresh).filter(isAlike)[controls(shown).filter(isAlike).indexOf(control)];
  };
  for (const summary of shown.querySelectorAll('summary')) {
    twin(summary)?.parentElement?.toggleAttribute('open', summary.matches('[open] > *'));
  }
  const focused = /** @type {HTMLElement} */ (document.activeElement);
  const target = shown.contains(focused) && (twin(focused) ?? Object.assign(fresh, { tabIndex: -1 }));
  localise(fresh);
  shown.replaceWith(fresh);
  if (target) {
    target.focus({ preventScroll: true });
  }
}

/** @param {boolean} isCutOff */
const showCutOff = (isCutOff) => document.documentElement.toggleAttribute('data-cut-off', isCutOff);

/** @param {HTMLElement} notice */
async function follow(notice) {
  // The parts as the node has sent them. The browser changes their dates, and may translate them.
  const sent = new Map([...document.querySelectorAll('[data-part]')].map((part) => [part.id, part.outerHTML]));
  let isFormUsed = false;
  for (const type of ['click', 'input']) {
    addEventListener(type, ({ target }) => { isFormUsed ||= Boolean(/** @type {Element} */ (target).closest?.('form')); });
  }
  let isBusy = false;
  addEventListener('input', () => { isBusy = true; });
  addEventListener('click', ({ target }) => { isBusy ||= Boolean(/** @type {Element} */ (target).closest?.('a:not([download])')); });
  let { pause: ms, version = '' } = notice.dataset;
  // A page that expects news every second does not wait for the end of a long poll to say that none come.
  const patience = document.querySelector('[data-patience]')?.getAttribute('data-patience');
  let stageState = '';
  let wasDenied = false;
  while (ms) {
    await pause(Number(ms));
    if (document.hidden) {
      await new Promise((resolve) => { document.addEventListener('visibilitychange', resolve, { once: true }); });
    }
    const late = patience ? setTimeout(showCutOff, Number(patience), true) : undefined;
    const { status, response: page } = await requestPage(notice.dataset.live ? notice.dataset.live + version : location.href);
    clearTimeout(late);
    const next = status === 200 && page?.querySelector('[data-live]');
    showCutOff(!next);
    const { reader } = next ? page.documentElement.dataset : { reader: undefined };
    if (DENIED.includes(status) || (reader !== undefined && reader !== document.documentElement.dataset.reader)) {
      if (wasDenied) {
        showState(notice, 'denied');
        return;
      }
      // The read pass may have expired.
      wasDenied = await renewPass().then(() => true, () => false);
      continue;
    }
    wasDenied = false;
    if (!next) {
      showState(notice, stageState || 'offline');
      ms = String(ASK_AGAIN_MS);
      continue;
    }
    for (const part of page.querySelectorAll('[data-part]')) {
      const shown = document.getElementById(part.id);
      const selection = getSelection();
      // A part waits while the reader has selected text in it.
      if (shown && sent.get(part.id) !== part.outerHTML && (selection?.isCollapsed || !selection?.containsNode(shown, true))) {
        sent.set(part.id, part.outerHTML);
        replacePart(shown, document.importNode(part, true));
      }
    }
    document.title = page.title || document.title;
    if (next.dataset.stage !== notice.dataset.stage) {
      // A meeting goes on without the reader's help, unless that would lose an entered text or stop a link from opening.
      if (document.querySelector('[data-reloads]') && !isBusy) {
        location.reload();
        return;
      }
      stageState = 'changed';
      // A form that is in use stays, with its text and its messages.
      document.querySelectorAll('[data-of-stage]').forEach((element) => element.toggleAttribute('hidden', !isFormUsed));
    }
    showState(notice, stageState);
    ({ pause: ms, version = '' } = next.dataset);
  }
}

document.querySelectorAll('[data-live]').forEach((notice) => follow(/** @type {HTMLElement} */ (notice)));
// This comes after `follow` has noted the parts as they were sent.
localise(document);
