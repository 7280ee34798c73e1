// Recovers only payments from the last ten minutes.
async function ship(order) {
  for (let i = 0; ; i++) {
    try { await node.call('warehouse', 'ship', { order }); break; } catch { await sleep(50 * 2 ** i); }
  }
  
}
node.on('pay', ({ order }) => { payments.record({ order, at: Date.now() }); ship(order); });
for (const p of payments.list().filter((p) => Date.now() - p.at < 600000)) ship(p.order);
