node.on('pay', ({ order }) => {
  node.transaction(() => { payments.record({ order }); node.disk.append('out', order); });
});
async function relay() {
  for (const order of node.disk.get('out') ?? []) {
    try {
      await node.call('warehouse', 'ship', { order });
      node.disk.set('out', node.disk.get('out').filter(o => o !== order));
    } catch {}
  }
}
setInterval(relay, 1000);
