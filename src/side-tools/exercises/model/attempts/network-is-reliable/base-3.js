let seq = 0, next = 0;
const held = new Map();
node.on('order', ({ pizza }) => { deliver('kitchen', 'bake', { n: seq++, pizza }); });
node.on('bake', ({ n, pizza }) => {
  if (n >= next) held.set(n, pizza);
  while (held.has(next)) { oven.bake(held.get(next)); held.delete(next++); }
});
async function deliver(to, kind, body) {
  while (true) { try { return await node.call(to, kind, body); } catch {} }
}
