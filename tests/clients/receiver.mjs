// The receivers of `aegis notify` in tests: a webhook that verifies with the reference library, a chat, and a mail server.
// Each message is written to a file before it is answered, as one line, so that this process can be killed at any time.
// While there is a file FILE.refuses, webhook and chat answer with the status in it.
//
//     node receiver.mjs FILE SECRET-FILE PUBLIC-KEY PORT MAIL-PORT

import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { Webhook, WebhookAsymmetric } from 'standardwebhooks';
import { createMailServer } from './mail-server.mjs';

const [file, secret, publicKey, port, mailPort] = process.argv.slice(2);
const keep = (line) => appendFileSync(file, `${JSON.stringify(line)}\n`);

createServer(async (request, response) => {
  const body = await text(request);
  if (existsSync(`${file}.refuses`)) {
    response.writeHead(Number(readFileSync(`${file}.refuses`, 'utf8'))).end('no_service');
    return;
  }
  if (request.url === '/chat') {
    keep({ chat: JSON.parse(body) });
    response.writeHead(200).end('ok');
    return;
  }
  const event = new Webhook(readFileSync(secret, 'utf8').trim()).verify(body, request.headers);
  new WebhookAsymmetric('all', [publicKey]).verify(body, request.headers);
  keep({ id: request.headers['webhook-id'], ...event });
  response.writeHead(204).end();
}).listen(Number(port), '127.0.0.1');

createMailServer((mail) => keep({ mail })).listen(Number(mailPort), '127.0.0.1');
