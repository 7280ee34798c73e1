// Sorts buffered numbers as strings, so 10 comes before 9.
let seq = 0;
node.on('order', ({ pizza }) => { deliver({ n: seq++, pizza }); });
async function deliver(m) {
  for (let i = 0; ; i++) {
    try { return await node.call('kitchen', 'bake', m); } catch {}
  }
}
let next = 0;
const held = new Map();
node.on('bake', ({ n, pizza }) => {
  if (n < next) return;
  held.set(n, pizza);
  for (const k of [...held.keys()].sort()) {
    if (k !== next) break;
    oven.bake(held.get(k)); held.delete(next++);
  }
});
