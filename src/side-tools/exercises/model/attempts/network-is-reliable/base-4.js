let seq = 0, next = 0;
const held = new Map();
async function deliver(m) {
  while (true) { try { return await node.call('kitchen', 'bake', m); } catch {} }
}
node.on('order', ({ pizza }) => { deliver({ n: seq++, pizza }); });
node.on('bake', ({ n, pizza }) => {
  held.set(n, pizza);
  while (held.has(next)) { oven.bake(held.get(next)); held.delete(next++); }
});
