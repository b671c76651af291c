// Stands before a node, and changes its answers. The endpoint `<address>/<lie>` tells that lie. It prints its address.
//
//     lying-nodes.mjs ENDPOINT OTHER-SPACE

import { createServer } from 'node:http';

const [endpoint, otherSpace] = process.argv.slice(2);
/** @type {unknown} */
let oldest;
let [reads, hasToldNewest] = [0, false];

/** @typedef {(query?: Record<string, string>, path?: string) => Promise<any>} Ask */

/**
 * @param {(answer: any) => void} change
 * @returns {(ask: Ask) => Promise<any>}
 */
const changing = (change) => async (ask) => {
  const answer = await ask();
  change(answer);
  return answer;
};
const unproved = changing((answer) => Object.assign(answer, { unproved: true, proof: null }));

/** @type {Record<string, (ask: Ask, url: URL) => Promise<any>>} */
const LIES = {
  'left-out': changing((page) => page.verdicts.splice(1, 1)),
  'late-start': (ask, url) => ask({ after: `${Number(url.searchParams.get('after')) + 1}` }),
  'changed-document': changing(({ verdicts: [first] }) => { first.document = first.document.replace('10', '99'); }),
  'no-news': changing((page) => Object.assign(page, { previous: null, verdicts: [] })),
  erased: changing((page) => delete page.verdicts.find(({ verdict }) => JSON.parse(verdict).number === '2')?.document),
  'set-back': changing((page) => { page.history[0].last = '1'; }),
  restored: changing((page) => Object.assign(page, { incarnation: '7', history: [{ incarnation: '0', last: '1' }] })),
  'other-space': (ask) => ask({ space: otherSpace }),
  'other-name': (ask, url) => ask({}, url.pathname.replace('checkout', 'banner')),
  'changed-leaf': changing(({ proof }) => { proof.leaf = proof.leaf.replace(/"value":\d+/, '"value":99'); }),
  'changed-report': changing(({ parameter }) => Object.assign(parameter, { value: 99, version: 99 })),
  'no-proof': changing((answer) => { answer.proof = null; }),
  'never-proved': unproved,
  'proved-late': (ask) => (++reads % 3 ? unproved(ask) : ask()),
  'older-version': async (ask) => (oldest ??= await ask()),
  'newest-once': async (ask) => {
    const told = hasToldNewest ? oldest : await ask();
    hasToldNewest = true;
    return told;
  },
  nonsense: async () => [],
};

/**
 * Passes on the first event, and then cuts the connection.
 * @param {Response} passed
 * @param {import('node:http').ServerResponse} answer
 */
async function cutAfterEvent(passed, answer) {
  let text = '';
  for await (const piece of passed.body.pipeThrough(new TextDecoderStream())) {
    const [event] = /id: .*\ndata: .*\n\n/.exec(text += piece) ?? [];
    if (event) {
      answer.write(`${event}id: 99999.0\ndata: {"cut`, () => answer.destroy());
      return;
    }
  }
}

const server = createServer(async ({ url: target, headers }, answer) => {
  const [, lie, path] = /^\/([^/]*)(.*)/.exec(target);
  const url = new URL(path, endpoint);
  /** @type {(query?: Record<string, string>, pathname?: string) => Promise<Response>} */
  const pass = (query = {}, pathname = url.pathname) => (
    fetch(`${endpoint}${pathname}?${new URLSearchParams({ ...Object.fromEntries(url.searchParams), ...query })}`, { headers })
  );
  const passed = await pass({ ...(url.searchParams.has('wait') && { wait: '0s' }) });
  if (lie === 'busy') {
    answer.writeHead(503).end();
  } else if (!passed.ok) {
    answer.writeHead(passed.status).end(await passed.text());
  } else if (lie === 'cut') {
    await cutAfterEvent(passed, answer);
  } else {
    answer.end(JSON.stringify(await LIES[lie](async (...changes) => (await pass(...changes)).json(), url)));
  }
});
server.listen(0, '127.0.0.1', () => console.log(`http://127.0.0.1:${server.address().port}`));
