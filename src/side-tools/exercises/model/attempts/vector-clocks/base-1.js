let versions = [], clock = {};
const leq = (a, b) => Object.keys(a).every((k) => a[k] <= (b[k] ?? 0));
function receive(v) {
  for (const k in v.vc) clock[k] = Math.max(clock[k] ?? 0, v.vc[k]);
  if (versions.some((o) => leq(v.vc, o.vc))) return;
  versions = [...versions.filter((o) => !leq(o.vc, v.vc)), v];
  screen.show(versions.map((o) => o.text));
}
node.on('version', receive);
node.on('edit', ({ text }) => {
  const v = { text, vc: { ...clock, [node.id]: (clock[node.id] ?? 0) + 1 } };
   receive(v);
  for (const p of node.peers) deliver(p, v);
});
async function deliver(p, v) { while (true) { try { return await node.call(p, 'version', v); } catch {} } }
