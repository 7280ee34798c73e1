// Overlapping timer ticks each increment the cursor, skipping an order.
node.on('pay', ({ order }) => { payments.record({ order }); });
setInterval(async () => {
  const i = node.disk.get('i') ?? 0, p = payments.list()[i];
  if (!p) return;
  try { await node.call('warehouse', 'ship', p); node.disk.set('i', (node.disk.get('i') ?? 0) + 1); } catch {}
}, 250);
