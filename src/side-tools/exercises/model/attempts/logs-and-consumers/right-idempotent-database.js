// Commits to the broker after each batch, and the database ignores repeats.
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

node.on('pay', (refund) => {
  if (!payments.list().some(({ offset }) => offset === refund.offset)) payments.record(refund);
});
