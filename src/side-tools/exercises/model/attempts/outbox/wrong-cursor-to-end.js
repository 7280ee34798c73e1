// Moves the cursor to the current end of the table, skipping payments made while the batch was in flight.
node.on('pay', ({ order }) => { payments.record({ order }); });
if (node.id === 'shop') (async () => {
  while (true) {
    const at = node.disk.get('cursor') ?? 0;
    const batch = payments.list().slice(at);
    try {
      await Promise.all(batch.map(({ order }) => node.call('warehouse', 'ship', { order })));
      if (batch.length) node.disk.set('cursor', payments.list().length);
    } catch {}
    await sleep(1000);
  }
})();
