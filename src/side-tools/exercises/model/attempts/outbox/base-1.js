async function ship(order) {
  
  while (true) { try { await node.call('warehouse', 'ship', { order }); break; } catch { await sleep(200); } }
  node.disk.set('out', out().filter((o) => o !== order));
}
const out = () => node.disk.get('out') ?? [];
node.on('pay', ({ order }) => {
  node.transaction(() => { payments.record({ order }); node.disk.append('out', order); });
  ship(order);
});
out().forEach(ship);
