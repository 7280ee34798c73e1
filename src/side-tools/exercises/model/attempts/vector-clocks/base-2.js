let vs = [];
const ids = ['a', 'b', 'c'];
const covers = (x, y) => ids.every((i) => x[i] >= y[i]);
function receive(v) {
  if (vs.some((o) => covers(o.vc, v.vc))) return;
  vs = [...vs.filter((o) => !covers(v.vc, o.vc)), v];
  screen.show(vs.map((o) => o.text));
}
node.on('version', receive);
node.on('edit', ({ text }) => {
  const vc = { a: 0, b: 0, c: 0 };
  for (const o of vs) for (const i of ids) vc[i] = Math.max(vc[i], o.vc[i]);
  vc[node.id]++;
  const v = { text, vc };
  receive(v);
  for (const p of node.peers) deliver(p, 'version', v);
});
async function deliver(to, kind, body) {
  while (true) { try { return await node.call(to, kind, body); } catch {} }
}
