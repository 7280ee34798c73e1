async function call(to, kind, body) {
  while (true) {
    try {
      return await node.call(to, kind, body);
    } catch {
      await sleep(200);
    }
  }
}

// On the consumers.
node.on('consume', async ({ until }) => {
  let offset = await call('database', 'offset');
  while (offset < until) {
    const batch = await call('broker', 'fetch', { offset });
    for (const refund of batch) {
      offset = await call('database', 'pay', refund);
    }
  }
});

// On the database.
const readOffset = () => node.disk.get('offset') ?? 0;

node.on('offset', readOffset);

node.on('pay', (refund) => {
  if (refund.offset === readOffset()) {
    node.transaction(() => {
      payments.record(refund);
      node.disk.set('offset', refund.offset + 1);
    });
  }
  return readOffset();
});
