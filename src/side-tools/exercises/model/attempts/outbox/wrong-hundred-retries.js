// Gives up after 100 attempts.
async function ship(order) {
  for (let i = 0; i < 100; i++) {
    try { await node.call('warehouse', 'ship', { order }); break; } catch { await sleep(Math.min(5000, 50 * 2 ** i)); }
  }
  
}
node.on('pay', ({ order }) => { payments.record({ order }); ship(order); });
for (const p of payments.list()) ship(p.order);
