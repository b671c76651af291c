// Reads the status of a cluster behind a proxy or with slow nodes. `network.py` does the same in Python.
//
//     NODE_USE_ENV_PROXY=1 node network.mjs ENDPOINTS TIMEOUT-IN-SECONDS

import { AegisError, Client } from '../../clients/js/index.js';

const [endpoints, timeout] = process.argv.slice(2);
const began = performance.now();
try {
  const status = await new Client(endpoints, '', undefined, { timeoutS: Number(timeout) }).get('/status');
  console.log('reached', status.cluster_id);
} catch (error) {
  if (!(error instanceof AegisError)) {
    throw error;
  }
  console.log(error.name, 'after', Math.round((performance.now() - began) / 1000), 's');
}
