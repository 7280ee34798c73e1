// Clears the whole outbox after a batch.
const box = () => node.disk.get('box') ?? [];
node.on('pay', ({ order }) => {
  node.transaction(() => { payments.record({ order }); node.disk.append('box', order); });
});
(async () => { while (true) {
  const batch = box();
  if (!batch.length) { await sleep(200); continue; }
  try {
    await Promise.all(batch.map((order) => node.call('warehouse', 'ship', { order })));
    node.disk.set('box', []);
  } catch {}
} })();
