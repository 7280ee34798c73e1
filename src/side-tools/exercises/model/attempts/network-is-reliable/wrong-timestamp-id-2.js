// Uses Date.now() as the order id; two orders in one millisecond collide.
const q = []; let busy = false; const seen = new Set();
node.on('order', ({ pizza }) => { q.push({ id: Date.now(), pizza }); pump(); });
async function pump() { if (busy) return; busy = true; while (q.length) { try { await node.call('kitchen', 'bake', q[0]); q.shift(); } catch {} } busy = false; }
node.on('bake', ({ id, pizza }) => { if (!seen.has(id)) { seen.add(id); oven.bake(pizza); } });
