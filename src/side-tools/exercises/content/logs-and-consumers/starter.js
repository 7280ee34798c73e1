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
  let offset = await call('broker', 'committed');
  while (offset < until) {
    const batch = await call('broker', 'fetch', { offset });
    for (const refund of batch) {
      await call('database', 'pay', refund);
    }
    offset += batch.length;
    await call('broker', 'commit', { offset });
  }
});

// On the database.
node.on('pay', (refund) => {
  payments.record(refund);
});
