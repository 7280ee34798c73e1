async function ship(order) {
  while (true) {
    try { await node.call('warehouse', 'ship', { order }); break; }
    catch { await sleep(200); }
  }
  node.disk.set('outbox', box().filter((o) => o !== order));
}
const box = () => node.disk.get('outbox') ?? [];
node.on('pay', ({ order }) => {
  node.transaction(() => { payments.record({ order }); node.disk.append('outbox', order); });
  ship(order);
});
for (const order of box()) ship(order);
