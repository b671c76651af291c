// An MCP server without a library, which would round numbers. Its tool answers with the call that it got, and with long numbers.

import { createInterface } from 'node:readline';

const RESULTS = {
  initialize: () => '{"protocolVersion":"2025-06-18","capabilities":{"tools":{}},"serverInfo":{"name":"numbers","version":"1"}}',
  'tools/list': () => '{"tools":[{"name":"echo","inputSchema":{"type":"object","minimum":9.42e-24,"maximum":18446744073709552000}}]}',
  'tools/call': (line) => `{"content":[{"type":"text","text":${JSON.stringify(line)}}],
    "structuredContent":{"all":[25000000000000000001,0.12345678901234567890123,9.42e-24,1.50]}}`.replace('\n', ''),
};

for await (const line of createInterface({ input: process.stdin })) {
  const { id, method } = JSON.parse(line);
  if (id !== undefined) {
    const answer = RESULTS[method] ? `"result":${RESULTS[method](line)}` : '"error":{"code":-32601,"message":"unknown"}';
    console.log(`{"jsonrpc":"2.0","id":${JSON.stringify(id)},${answer}}`);
  }
}
