// Treats not found as failed, although the charge may still be in flight.
node.on('pay', async ({ order, amount }) => {
  try {
    const r = await node.call('bank', 'charge', { order, amount });
    return r === 'charged' ? 'paid' : 'failed';
  } catch {
    try { return await node.call('bank', 'status', { order }) === 'charged' ? 'paid' : 'failed'; } catch { return 'unknown'; }
  }
});
