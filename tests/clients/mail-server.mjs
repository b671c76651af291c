// A mail server that accepts every mail. As a program, it prints its port and appends each mail to a file, as one line.
//
// usage: node mail-server.mjs FILE

import { appendFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { fileURLToPath } from 'node:url';

/** `keep` gets the text of each mail before the sender gets an answer. */
export const createMailServer = (keep) => createServer((socket) => {
  let mail;
  // Tests kill senders at any time.
  socket.on('error', () => {});
  socket.write('220 mail\r\n');
  let rest = '';
  socket.on('data', (bytes) => {
    const lines = (rest + bytes).split('\r\n');
    rest = lines.pop();
    for (const line of lines) {
      if (mail && line === '.') {
        keep(mail.join('\n'));
        mail = undefined;
        socket.write('250 taken\r\n');
      } else if (mail) {
        mail.push(line.replace(/^\./, ''));
      } else if (line === 'DATA') {
        mail = [];
        socket.write('354 go on\r\n');
      } else {
        socket.write(line === 'QUIT' ? '221 bye\r\n' : '250 well\r\n');
      }
    }
  });
});

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const server = createMailServer((mail) => appendFileSync(process.argv[2], `${JSON.stringify(mail)}\n`));
  server.listen(0, '127.0.0.1', () => console.log(server.address().port));
}
