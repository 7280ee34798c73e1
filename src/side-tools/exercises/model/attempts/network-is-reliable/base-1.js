let seq = 0, next = 0; const buf = new Map();
node.on('order', ({ pizza }) => { retry('kitchen', 'bake', { n: seq++, pizza }); });
node.on('bake', ({ n, pizza }) => {
  buf.set(n, pizza);
  while (buf.has(next)) oven.bake(buf.get(next++));
});
async function retry(to, kind, body) {
  while (true) { try { return await node.call(to, kind, body); } catch {} }
}
