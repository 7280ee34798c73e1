// Charges once with a short timeout, then polls status with backoff; never infers failure.
node.on('pay', async ({ order, amount }: {order: string; amount: number}) => {
  try {
    const r = await node.call('bank', 'charge', { order, amount }, { timeout: 150 });
    return r === 'charged' ? 'paid' : 'failed';
  } catch {
    for (let d: number = 100; d < 7000; d *= 2) { await sleep(d); try { if (await node.call('bank', 'status', { order }) === 'charged') return 'paid'; } catch {} }
    return 'unknown';
  }
});
