const box = () => node.disk.get('box') ?? [];
async function ship(order) {
  await retry('warehouse', 'ship', { order });
  node.disk.set('box', box().filter((o) => o !== order));
}
node.on('pay', ({ order }) => {
  node.transaction(() => { payments.record({ order }); node.disk.append('box', order); });
  ship(order);
});
box().forEach(ship);
async function retry(to, kind, body) {
  while (true) { try { return await node.call(to, kind, body); } catch {} }
}
