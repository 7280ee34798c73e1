let vs = [];
const leq = (a, b) => Object.keys(a).every((k) => a[k] <= (b[k] ?? 0));
function receive(v) {
  if (vs.some((x) => leq(v.clock, x.clock))) return;
  vs = [...vs.filter((x) => ! leq(x.clock, v.clock)), v];
  screen.show(vs.map((x) => x.text));
}
node.on('edit', ({ text }) => {
  const clock = {};
  for (const x of vs) for (const k in x.clock) clock[k] = Math.max(clock[k] ?? 0, x.clock[k]);
  clock[node.id] = (clock[node.id] ?? 0) + 1;
  const v = { text, clock }; receive(v);
  for (const p of node.peers) deliver(p, v);
});
async function deliver(p, v) { while (true) { try { return await node.call(p, 'version', v); } catch {} } }
node.on('version', receive);
