// Remembers only the last id, so a late duplicate is baked.
let n = 0;
node.on('order', async ({ pizza }) => {
  const id = n++;
  while (true) { try { return await node.call('kitchen', 'bake', { id, pizza }); } catch {} }
});
let last;
node.on('bake', ({ id, pizza }) => { if (id !== last) { last = id; oven.bake(pizza); } });
