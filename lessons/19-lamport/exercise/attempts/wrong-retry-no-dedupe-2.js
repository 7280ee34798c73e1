// Retries on timeout without deduplicating.
let clock = 0;
node.on('tell', ({ to, text }) => {
  const stamp = ++clock;
  journal.write({ event: 'send', text, stamp });
  deliver(to, 'text', { text, stamp });
});
node.on('text', ({ text, stamp }) => {
  clock = Math.max(clock, stamp) + 1;
  journal.write({ event: 'receive', text, stamp: clock });
});
async function deliver(to, kind, body) {
  while (true) { try { return await node.call(to, kind, body); } catch {} }
}
