// Examines pages in the pseudo-locale, which gives every letter of a catalogue an accent and makes words longer. So a word
// without accents is in no catalogue.

const PSEUDO = 'en-XA';
const ANSWER_WITHIN_MS = 5_000;

/** Runs in the page. Returns its faults. */
function findFaults() {
  const OWN_WORDS = '[translate=no], [lang]:not(html), bdi, [dir=auto], code, pre, textarea, style, script, .prose';
  const ATTRIBUTES = ['aria-label', 'title', 'data-confirm', 'data-problem', 'data-question', 'data-about', 'data-name'];
  // Ids like prop_7, option-01 and document.title are no words.
  const wordsOf = (text) => (text.match(/[\p{L}\p{M}\p{N}_]+([-.@/][\p{L}\p{M}\p{N}_]+)*/gu) ?? [])
    .filter((word) => /^[a-z][a-z-]+$/i.test(word) && word !== 'UTC');
  const texts = [];
  const collect = (element, isInOwnWords) => {
    if (element.matches('style, script')) return;
    const isOwn = isInOwnWords || element.matches(OWN_WORDS);
    // These cannot mark a name or a title with an element.
    const isPlain = element.matches('title, option');
    texts.push(...ATTRIBUTES.map((name) => ({ text: element.getAttribute(name) ?? '', isOwn, isPlain: true })));
    for (const node of (element instanceof HTMLTemplateElement ? element.content : element).childNodes) {
      if (node instanceof Element) collect(node, isOwn);
      if (node instanceof Text) texts.push({ text: node.data, isOwn, isPlain });
    }
  };
  collect(document.documentElement, false);
  const names = new Set(texts.flatMap(({ text, isOwn }) => (isOwn ? wordsOf(text) : [])));
  const found = texts.flatMap(({ text, isOwn, isPlain }) => {
    const english = isOwn ? [] : wordsOf(text).filter((word) => !(isPlain && names.has(word)));
    const quoted = JSON.stringify(text.trim().slice(0, 120));
    return [
      english.length && `plain English (${english.slice(0, 5).join(', ')}) in ${quoted}`,
      text.includes('<bdi') && `markup shows as text in ${quoted}`,
      text.includes('{$') && `an argument is missing in ${quoted}`,
    ];
  });
  const wide = document.documentElement.scrollWidth - innerWidth;
  return [...new Set([...found, wide > 0 && `${wide} pixels too wide for a phone`])].filter(Boolean);
}

export class PseudoReader {
  #openPage;
  #page;
  /** The page shows one document at a time. */
  #turn = Promise.resolve();
  #lastRequests = new WeakMap();

  constructor(browser, viewport) {
    this.#openPage = async () => {
      const context = await browser.newContext({ viewport, ignoreHTTPSErrors: true, javaScriptEnabled: false });
      await context.route('**', (route) => route.abort());
      return context.newPage();
    };
  }

  /** Remembers how a page got its document, since the answer to a form needs the same form again. */
  follow(page) {
    page.on('request', (request) => request.isNavigationRequest() && this.#lastRequests.set(page, request));
  }

  /** Asks for the document of a page again, and returns its faults in the pseudo-locale. */
  async faultsOf(page) {
    const request = this.#lastRequests.get(page);
    const url = new URL(request?.url() ?? page.url());
    const cookies = (await page.context().cookies(url.href)).filter(({ name }) => name !== 'aegis-language');
    const data = request?.postDataBuffer() ?? undefined;
    const headers = {
      accept: 'text/html', 'accept-language': PSEUDO, cookie: cookies.map(({ name, value }) => `${name}=${value}`).join('; '),
      ...data && { 'content-type': request.headers()['content-type'], origin: url.origin, 'sec-fetch-site': 'same-origin' },
    };
    this.#page ??= this.#openPage();
    const own = await this.#page;
    const answer = await own.request.fetch(url.href, { method: request?.method(), headers, data, timeout: ANSWER_WITHIN_MS }).catch(String);
    // Some journeys stop nodes.
    if (typeof answer === 'string' || answer.status() >= 500) {
      console.error(`${url.pathname} was not examined in ${PSEUDO}: ${answer.status?.() ?? answer.split('\n')[0]}`);
      return [];
    }
    const html = await answer.text();
    if (!html.includes(`<html lang="${PSEUDO}"`)) return [`the answer with the status ${answer.status()} is no page in this language`];
    this.#turn = this.#turn.then(async () => {
      await own.setContent(html, { waitUntil: 'domcontentloaded' });
      return own.evaluate(findFaults);
    });
    return this.#turn;
  }
}
