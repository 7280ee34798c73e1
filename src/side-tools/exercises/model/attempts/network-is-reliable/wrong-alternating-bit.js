// Alternating-bit protocol, which needs a FIFO channel.
let bit = 0;
node.on('order', async ({ pizza }) => {
  while (true) { try { await node.call('kitchen', 'bake', { bit, pizza }); break; } catch {} }
  bit ^= 1;
});
let want = 0;
node.on('bake', m => { if (m.bit === want) { oven.bake(m.pizza); want ^= 1; } });
