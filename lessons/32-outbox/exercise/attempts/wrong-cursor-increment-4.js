// Overlapping ticks both increment the cursor.
node.on('pay', ({ order }) => { payments.record({ order }); });
setInterval(async () => {
  const i = node.disk.get('cursor') ?? 0, p = payments.list()[i];
  if (!p) return;
  try { await node.call('warehouse', 'ship', { order: p.order }); node.disk.set('cursor', (node.disk.get('cursor') ?? 0) + 1); } catch {}
}, 300);
