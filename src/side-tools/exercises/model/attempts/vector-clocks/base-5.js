let vs = [];
const le = (a, b) => Object.keys(a).every((k) => a[k] <= (b[k] ?? 0));
function got(v) {
  if (vs.some((x) => le(v.c, x.c))) return;
  vs = [...vs.filter((x) => !le(x.c, v.c)), v];
  screen.show(vs.map((x) => x.text));
}
node.on('v', got);
node.on('edit', ({ text }) => {
  const c = {};
  for (const x of vs) for (const k in x.c) c[k] = Math.max(c[k] ?? 0, x.c[k]);
  c[node.id] = (c[node.id] ?? 0) + 1;
  got({ text, c });
  for (const p of node.peers) retry(p, 'v', { text, c });
});
async function retry(to, kind, body) {
  while (true) { try { return await node.call(to, kind, body); } catch {} }
}
