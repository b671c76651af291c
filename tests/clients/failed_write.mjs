// Sends one write to each list of nodes, and prints how it has failed. `failed_write.py` does so in Python.

import { Client } from '../../clients/js/index.js';

for (const endpoints of process.argv.slice(2)) {
  const client = new Client(endpoints, '', undefined, { timeoutS: 0 });
  const error = await client.send({ method: 'POST', path: '/votes', body: '{}' }).catch((failure) => failure);
  console.log(error.name + (error.problem?.may_take_effect ? '?' : ''));
}
