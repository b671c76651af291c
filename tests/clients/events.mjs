// Follows events where reads need a token, through nodes that are busy, away, or cut the connection.
//
//     events.mjs ENDPOINT TOKEN COUNT
//
// It prints the types of so many events from the beginning on, and then what becomes of whoever has no token.

import assert from 'node:assert/strict';
import { createServer, request } from 'node:http';
import { follow } from '../../clients/js/index.js';

const [endpoint, token, count] = process.argv.slice(2);

/** Passes on one event, and then ends the answer. */
const afterOne = (end) => (passed, answer) => {
  let text = '';
  passed.on('data', function take(piece) {
    text += piece;
    const [event] = /id: .*\ndata: .*\n\n/.exec(text) ?? [];
    if (event) {
      passed.off('data', take);
      passed.destroy();
      answer.write(event, () => end(answer));
    }
  });
};

/** Each request for events is answered by the next of these, and those that follow as the node does. */
const interruptions = [
  (_, answer) => answer.writeHead(503, { 'retry-after': '1' }).end('{"code":"no_leader"}'),
  (_, answer) => answer.destroy(),
  afterOne((answer) => answer.destroy()),
  afterOne((answer) => answer.end()),
];

const between = createServer((asked, answer) => {
  const { method, url, headers } = asked;
  request(`${endpoint}${url}`, { method, headers }, (passed) => {
    answer.on('close', () => passed.destroy());
    const interrupt = url.includes('/events') && passed.statusCode === 200 && interruptions.shift();
    if (interrupt) {
      interrupt(passed, answer);
    } else {
      answer.writeHead(passed.statusCode, passed.headers);
      passed.pipe(answer);
    }
  }).end();
});
await new Promise((done) => { between.listen(0, '127.0.0.1', done); });
const node = `http://127.0.0.1:${between.address().port}`;

let left = Number(count);
for await (const event of follow(`${node}/api/v1/consensus/`, { token, from: '0.0' })) {
  console.log(event.type);
  left -= 1;
  if (left === 0) {
    break;
  }
}
console.log('interruptions left:', interruptions.length);
try {
  for await (const event of follow(node)) {
    console.log(event);
  }
} catch (error) {
  console.log('without a token:', error.name, error.code);
}
const first = (endpoint, from) => follow(endpoint, { token, from, signal: AbortSignal.timeout(20_000) }).next();
await assert.rejects(first('127.0.0.1:8003'), /not an endpoint/);
await assert.rejects(first(node, '99999999.0'), { code: 'beyond_log' });
interruptions.push((_, answer) => answer.end('id: 1.0\ndata: {"cut\n\n'));
await assert.rejects(first(node, '0.0'), { name: 'Invalid' });
between.closeAllConnections();
between.close();
