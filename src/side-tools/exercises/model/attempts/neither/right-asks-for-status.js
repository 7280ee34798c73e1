node.on('pay', async (payment) => {
  const reply = await node.call('bank', 'charge', payment).catch(() => null);
  if (reply) return reply === 'charged' ? 'paid' : 'failed';
  for (let i = 0; i < 3; i++) {
    if ((await node.call('bank', 'status', payment).catch(() => null)) === 'charged') return 'paid';
  }
  return 'unknown';
});
