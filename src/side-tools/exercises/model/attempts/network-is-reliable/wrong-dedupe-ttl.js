// Stop-and-wait with IDs that the kitchen forgets after 10 seconds.
node.on('order', async ({ pizza }) => {
  const id = crypto.randomUUID();
  while (true) { try { return await node.call('kitchen', 'bake', { id, pizza }); } catch {} }
});
const seen = new Set();
node.on('bake', ({ id, pizza }) => { if (seen.has(id)) return; seen.add(id); setTimeout(() => seen.delete(id), 10000); oven.bake(pizza); });
