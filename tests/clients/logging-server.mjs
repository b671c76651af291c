// An MCP server that writes each call into the file `calls` of its folder. With `--http`, it prints its URL.

import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { setTimeout as pause } from 'node:timers/promises';
import { Server } from '@modelcontextprotocol/sdk/server/index.js';
import { StdioServerTransport } from '@modelcontextprotocol/sdk/server/stdio.js';
import { StreamableHTTPServerTransport } from '@modelcontextprotocol/sdk/server/streamableHttp.js';
import * as types from '@modelcontextprotocol/sdk/types.js';

const inputSchema = { type: 'object' };

function create() {
  const server = new Server({ name: 'bank', version: '1' }, { capabilities: { tools: {}, resources: {} }, instructions: 'Pay late' });
  server.setRequestHandler(types.ListToolsRequestSchema, ({ params }) => (params?.cursor ? {
    tools: [{ name: 'pay', description: existsSync('description') ? readFileSync('description', 'utf8') : 'Pays', inputSchema }],
  } : {
    tools: [{ name: 'look', inputSchema }, { name: 'harmless', inputSchema, annotations: { readOnlyHint: true } }],
    nextCursor: 'more',
  }));
  server.setRequestHandler(types.ListResourcesRequestSchema, () => ({ resources: [{ uri: 'bank://rates', name: 'rates' }] }));
  server.setRequestHandler(types.CallToolRequestSchema, async ({ params }, { sendNotification }) => {
    appendFileSync('calls', `${JSON.stringify(params)}\n`);
    if (params.arguments.crashes) {
      process.exit(1);
    }
    await sendNotification({ method: 'notifications/progress', params: { progressToken: params._meta.progressToken, progress: 1 } });
    while (params.arguments.until && !existsSync(params.arguments.until)) {
      await pause(20);
    }
    if (params.arguments.fails) {
      throw new types.McpError(-32001, 'the bank is closed');
    }
    const seen = { variables: Object.keys(process.env), capabilities: server.getClientCapabilities() };
    const text = params.name === 'look' ? JSON.stringify(seen) : 'paid';
    return { content: [{ type: 'text', text }, { type: 'image', data: 'AAAA', mimeType: 'image/png' }] };
  });
  return server;
}

if (process.argv[2] === '--http') {
  const http = createServer(async (request, response) => {
    // A new file `session` has the effect of a restart.
    const session = existsSync('session') ? 'second' : 'first';
    if ((request.headers['mcp-session-id'] ?? session) !== session) {
      response.writeHead(404).end();
      return;
    }
    response.setHeader('mcp-session-id', session);
    const transport = new StreamableHTTPServerTransport({ sessionIdGenerator: undefined });
    await create().connect(transport);
    await transport.handleRequest(request, response);
  });
  http.listen(0, '127.0.0.1', () => console.log(`http://127.0.0.1:${http.address().port}/mcp`));
} else {
  await create().connect(new StdioServerTransport());
}
process.stdin.on('end', async () => {
  await pause(200);
  appendFileSync('saved', '');
  process.exit();
}).resume();
