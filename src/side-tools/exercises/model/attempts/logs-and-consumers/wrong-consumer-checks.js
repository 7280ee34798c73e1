// Uses one transaction and never resends blindly, but only the consumer checks the offset.
async function call(to, kind, body) {
  while (true) {
    try {
      return await node.call(to, kind, body);
    } catch {
      await sleep(200);
    }
  }
}

node.on('consume', async ({ until }) => {
  while (true) {
    const offset = await call('database', 'offset');
    if (offset >= until) return;
    const [refund] = await call('broker', 'fetch', { offset });
    await node.call('database', 'pay', refund).catch(() => {});
  }
});

node.on('offset', () => node.disk.get('offset') ?? 0);

node.on('pay', (refund) => {
  node.transaction(() => {
    payments.record(refund);
    node.disk.set('offset', refund.offset + 1);
  });
});
