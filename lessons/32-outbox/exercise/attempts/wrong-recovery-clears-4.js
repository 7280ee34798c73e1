// Recovery empties the outbox before shipping; a second crash loses it.
async function ship(order) {
  for (let i = 0; ; i++) {
    try { await node.call('warehouse', 'ship', { order }); break; } catch { await sleep(50 * 2 ** i); }
  }
  node.disk.set('box', box().filter((o) => o !== order));
}
const box = () => node.disk.get('box') ?? [];
node.on('pay', ({ order }) => {
  node.transaction(() => { payments.record({ order }); node.disk.append('box', order); });
  ship(order);
});
const old = box();
if (old.length) { node.disk.set('box', []); old.forEach(ship); }
