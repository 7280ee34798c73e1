// Writes back an outbox read before the await.
async function ship(order) {
  const before = out();
  while (true) { try { await node.call('warehouse', 'ship', { order }); break; } catch { await sleep(200); } }
  node.disk.set('out', before.filter((o) => o !== order));
}
const out = () => node.disk.get('out') ?? [];
node.on('pay', ({ order }) => {
  node.transaction(() => { payments.record({ order }); node.disk.append('out', order); });
  ship(order);
});
for (const o of out()) ship(o);
