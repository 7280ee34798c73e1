// Forgets ids after five minutes.
let n = 0;
node.on('order', async ({ pizza }) => {
  const id = n++;
  while (true) { try { return await node.call('kitchen', 'bake', { id, pizza }); } catch {} }
});
const seen = new Set();
node.on('bake', ({ id, pizza }) => { if (!seen.has(id)) { seen.add(id); setTimeout(() => seen.delete(id), 300000); oven.bake(pizza); } });
