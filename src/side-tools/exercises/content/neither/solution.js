node.on('pay', async ({ order, amount }) => {
  try {
    const payment = { order, amount };
    const reply = await node.call('bank', 'charge', payment);
    return reply === 'charged' ? 'paid' : 'failed';
  } catch {
    // The request may have run, or may still run.
    return 'unknown';
  }
});
