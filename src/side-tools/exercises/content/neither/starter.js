node.on('pay', async ({ order, amount }) => {
  try {
    const payment = { order, amount };
    const reply = await node.call('bank', 'charge', payment);
    return reply === 'charged' ? 'paid' : 'failed';
  } catch {
    return 'failed';
  }
});
