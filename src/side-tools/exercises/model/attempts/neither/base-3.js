node.on('pay', async ({ order, amount }) => {
  try {
    const r = await node.call('bank', 'charge', { order, amount });
    return r === 'charged' ? 'paid' : 'failed';
  } catch {
    return 'unknown';
  }
});
