// Recovers only the three newest payments.
async function ship(order) {
  for (let i = 0; ; i++) {
    try { await node.call('warehouse', 'ship', { order }); break; } catch { await sleep(50 * 2 ** i); }
  }
  
}
node.on('pay', ({ order }) => { payments.record({ order }); ship(order); });
for (const p of payments.list().slice(-3)) ship(p.order);
