let shown = [];
const leq = (a, b) => Object.keys(a).every(k => a[k] <= (b[k] ?? 0));
function receive(v) {
  if (shown.some(s => leq(v.clock, s.clock))) return;
  shown = [...shown.filter(s => !leq(s.clock, v.clock)) , v];
  screen.show(shown.map(s => s.text));
}
node.on('edit', ({ text }) => {
  const clock = {};
  for (const s of shown) for (const k in s.clock) clock[k] = Math.max(clock[k] ?? 0, s.clock[k]);
  clock[node.id] = (clock[node.id] ?? 0) + 1;
  const v = { text, clock };
  receive(v);
  for (const p of node.peers) deliver(p, v);
});
async function deliver(peer, v) { while (true) { try { return await node.call(peer, 'version', v); } catch {} } }
node.on('version', receive);
