let n = 0;
node.on('order', ({ pizza }) => { deliver({ seq: n++, pizza }); });
async function deliver(m) {
  for (let i = 0; ; i++) {
    try { return await node.call('kitchen', 'bake', m); } catch { await sleep(50 * 2 ** i); }
  }
}
let next = 0; const held = {};
node.on('bake', ({ seq, pizza }) => {
  held[seq] = pizza;
  while (next in held) oven.bake(held[next++]);
});
