// Keeps every open page true, as pages/live.rs describes.

import { renewPass } from './keys/pass.js';
import { FORM_IN_USE, formsMissingFrom, identityOf, patch } from './patching.js';
import { showState } from './reading.js';
import { pause, requestPage } from './requests.js';

// While news pour in, a page asks for them no more often than this.
const NEWS_PAUSE_MS = 500;
// While a node does not answer, the page asks again after this time.
const ASK_AGAIN_MS = 3_000;
// A page waits this many times as long as its last refresh has taken, so that a costly page cannot keep a node busy.
const PAUSE_FACTOR = 10;
// A form that has changed under its reader's eyes cannot be sent for this long.
const READING_MS = 2_000;
// A link that leads to a download never ends the page.
const LEAVING_MS = 10_000;

/** @param {Document} page */
const liveOf = (page) => page.getElementById('live')?.dataset ?? {};

/**
 * A page of another kind needs its own script, so it cannot be patched in.
 * @param {Document} page
 */
const kindOf = (page) => [page.querySelector('script')?.dataset.name, identityOf(page.querySelector('main > [data-app]'))].join();

/** Whether the page cannot be requested again, because it answers a form or has an invitation. */
export const isFixed = 'fixed' in liveOf(document);
const [ownKind, { reader }] = [kindOf(document), document.documentElement.dataset];
const mark = /** @type {HTMLElement} */ (document.getElementById('mark'));
let [isCutOff, isOutdated] = [false, false];
let [refreshedAt, ownPauseMs, crowdPauseMs, dueAt, timer, leftAt] = [Date.now(), 0, 0, Infinity, 0, 0];
/** @type {Promise<Set<Element> | undefined> | undefined} */
let nextRefresh;
/** @type {Promise<unknown>} */
let lastRefresh = Promise.resolve();

function showMark() {
  document.documentElement.toggleAttribute('data-cut-off', isCutOff);
  showState(mark, (isCutOff && 'offline') || (isOutdated && !document.querySelector('form[aria-busy]') && 'outdated') || '');
}

const untilVisible = () => document.hidden && new Promise((resolve) => {
  document.addEventListener('visibilitychange', resolve, { once: true });
});

/** @param {Iterable<Element>} parts */
async function show(parts) {
  // Nothing moves while the reader presses something.
  while (document.querySelector('main :is(a, button, label, summary):active')) await pause(100);
  const saving = [...document.querySelectorAll('form[data-saves]')];
  const outdated = patch(parts);
  for (const { id } of saving.filter((form) => !form.isConnected)) {
    const successor = document.getElementById(id);
    if (successor) {
      showState(successor, 'changed');
      successor.querySelectorAll('button').forEach(async (button) => {
        button.disabled = true;
        await pause(READING_MS);
        button.disabled = false;
      });
    }
  }
  return outdated;
}

/** Returns the page as it is now, or `undefined` if no node can serve it. */
async function askForPage() {
  const { status, response } = await requestPage(`${location.pathname}${location.search ? `${location.search}&` : '?'}bare`);
  return status < 500 && status !== 429 && response?.getElementById('live') ? /** @type {Document} */ (response) : undefined;
}

async function refreshNow() {
  const start = Date.now();
  let page = await askForPage();
  // The read pass may have expired.
  if (page && page.documentElement.dataset.reader !== reader && await renewPass().catch(console.error)) {
    page = await askForPage();
  }
  [isCutOff, refreshedAt, ownPauseMs] = [!page, Date.now(), (Date.now() - start) * PAUSE_FACTOR];
  const isAlike = page && kindOf(page) === ownKind && page.documentElement.dataset.reader === reader;
  let outdated = page && (isAlike ? formsMissingFrom(page) : new Set(document.querySelectorAll(FORM_IN_USE)));
  if (page && outdated?.size) {
    // The page stays as a whole, so that its form signs what it shows.
    await show(page.querySelectorAll('#notices'));
  } else if (page && isAlike) {
    outdated = await show(page.querySelectorAll('body > header, body > main'));
    document.title = page.title;
    document.dispatchEvent(new Event('refreshed'));
  } else if (page && Date.now() - leftAt > LEAVING_MS) {
    location.reload();
  }
  isOutdated = outdated ? outdated.size > 0 : isOutdated;
  showMark();
  refreshIn(page && isAlike ? Number(liveOf(page).every) : LEAVING_MS);
  return outdated;
}

/** Brings the page up to date. Returns the forms in use that it could not, or `undefined` if no node answers. */
export function refresh() {
  nextRefresh ??= lastRefresh.then(() => {
    nextRefresh = undefined;
    return refreshNow();
  });
  lastRefresh = nextRefresh.catch(console.error);
  return nextRefresh;
}

/** @param {number} ms the least time after the last refresh */
export function refreshIn(ms) {
  const at = refreshedAt + (isCutOff ? ASK_AGAIN_MS : Math.max(ms, ownPauseMs, crowdPauseMs));
  if (at < dueAt && !isFixed) {
    dueAt = at;
    clearTimeout(timer);
    timer = setTimeout(async () => {
      await untilVisible();
      dueAt = Infinity;
      refresh();
    }, at - Date.now());
  }
}

/** @param {string} seen the version of the last news */
async function askForNews(seen) {
  // A page that expects news every second does not wait for the end of a long poll to say that none come.
  const patience = document.querySelector('[data-patience]')?.getAttribute('data-patience');
  const late = patience ? setTimeout(() => { isCutOff = true; showMark(); }, Number(patience)) : undefined;
  const { status, response } = await requestPage(`${liveOf(document).news}?seen=${seen}`);
  clearTimeout(late);
  return status === 200 && response?.getElementById('live') ? /** @type {Document} */ (response) : undefined;
}

async function follow() {
  for (let seen = ''; ; await pause(seen ? NEWS_PAUSE_MS : ASK_AGAIN_MS)) {
    await untilVisible();
    const news = await askForNews(seen);
    const [shown, now] = [liveOf(document), news ? liveOf(news) : {}];
    [seen, crowdPauseMs] = [now.version ?? '', Number(now.pause ?? 0)];
    if (isFixed) {
      isCutOff = !news;
      showMark();
      await show(news?.querySelectorAll('#notices') ?? []);
    } else if (!news || isCutOff || now.stage !== shown.stage) {
      await refresh();
    } else {
      await show(news.querySelectorAll('body > [id]:not(#live, #notices)'));
      if (Number(now.index) > Number(shown.index)) refreshIn(0);
    }
  }
}

addEventListener('beforeunload', () => { leftAt = Date.now(); });
// A link to the same address would only scroll if that has a fragment.
addEventListener('click', (event) => {
  if (event.target instanceof Element && event.target.closest('a[href=""]')) {
    event.preventDefault();
    location.reload();
  }
});
refreshIn(Number(liveOf(document).every));
follow();
