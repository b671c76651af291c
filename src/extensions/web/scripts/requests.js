// Sends the requests of pages to the nodes. Each has a time limit.
//
// A proxy may pass a request to a node that hangs. So a request without an answer is soon sent again, and may then reach
// another node. The first attempt goes on meanwhile, since the connection may only be slow.

const REPEAT_AFTER_MS = 4_000;
const REPEATS_MAX = 2;
const ANSWER_WITHIN_MS = 15_000;
// A node holds a long poll for up to 25 seconds if there is no news.
export const LONG_POLL_MS = 35_000;
const LONG_POLL = /[?&](wait|seen)=/;
// A larger body may still be on its way when it would be sent again.
const REPEATED_CHARS_MAX = 50_000;

/** @param {number} ms */
export const pause = (ms) => new Promise((resolve) => { setTimeout(resolve, ms); });

/**
 * @template T
 * @param {() => Promise<T>} attempt
 * @param {string} address
 * @param {unknown} [body]
 * @returns {Promise<T>}
 */
async function firstAnswer(attempt, address, body) {
  const attempts = [attempt()];
  const repeats = !LONG_POLL.test(address) && String(body).length <= REPEATED_CHARS_MAX;
  while (repeats && attempts.length <= REPEATS_MAX && !await Promise.race([...attempts, pause(REPEAT_AFTER_MS)])) {
    attempts.push(attempt());
  }
  return Promise.race(attempts);
}

/**
 * Like `fetch`, for a request that takes effect only once however often it is sent.
 * @param {string} address
 * @param {RequestInit} [request] its `signal` replaces the usual time limit
 */
export function askNode(address, request) {
  const limited = { signal: AbortSignal.timeout(ANSWER_WITHIN_MS), ...request };
  // The browser's cache would let a second attempt wait for the first.
  return firstAnswer(() => fetch(address, { cache: 'no-store', ...limited }), address, request?.body);
}

export const askForGenesis = () => askNode('/api/v1/consensus/genesis');

/**
 * Returns by how many milliseconds the clock of a node is ahead of this device's. It may be up to a second more.
 * @param {Response} answer
 */
export const clockDifference = (answer) => Date.parse(answer.headers.get('date') ?? '') - Date.now();

/**
 * Asks for a page. The browser itself parses the answer, so that no script has to write HTML.
 * @param {string} address
 * @returns {Promise<XMLHttpRequest>}
 */
export const requestPage = (address) => firstAnswer(() => new Promise((resolve) => {
  const request = new XMLHttpRequest();
  request.open('GET', address);
  request.setRequestHeader('cache-control', 'no-cache');
  request.responseType = 'document';
  // A proxy's refusal has no type, and would be parsed as XML.
  request.overrideMimeType('text/html');
  request.timeout = LONG_POLL_MS;
  request.onloadend = () => resolve(request);
  request.send();
}), address);
