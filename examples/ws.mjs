#!/usr/bin/env node
// Prints events, one JSON text a line. If the connection breaks, it connects again and misses no event.
//
//     ws.mjs ws://127.0.0.1:8006/consensus        from now on
//     ws.mjs ws://127.0.0.1:8006/consensus 0.0    from the beginning

const [url = 'ws://127.0.0.1:8006/consensus', from] = process.argv.slice(2);
const GONE = 4410;
let next = from;

function follow() {
  const socket = new WebSocket(next ? `${url}?from=${next}` : url);
  socket.onopen = () => console.error(`connected to ${url}`);
  socket.onmessage = ({ data }) => {
    const { index, ordinal } = JSON.parse(data);
    // `from` is inclusive, so the next connection begins after this event.
    next = `${index}.${ordinal + 1}`;
    console.log(data);
  };
  socket.onerror = () => console.error(`${url} cannot be reached`);
  socket.onclose = ({ code, reason }) => {
    console.error(`closed with ${code} ${reason}`);
    if (code === GONE) {
      process.exit(1);
    }
    setTimeout(follow, 1000);
  };
}

follow();
