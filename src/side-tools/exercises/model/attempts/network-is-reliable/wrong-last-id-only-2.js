// Remembers only the last id, so a late duplicate is baked again.
let seq = 0; let seen = [];
node.on('order', async ({ pizza }) => { const n = seq++; while (true) { try { return await node.call('kitchen', 'bake', { n, pizza }); } catch {} } });
node.on('bake', ({ n, pizza }) => { if (seen.includes(n)) return; seen = [...seen, n].slice(-1); oven.bake(pizza); });
