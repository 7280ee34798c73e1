// Treats any status reply as charged.
node.on('pay', async ({ order, amount }) => {
  try { return (await node.call('bank', 'charge', { order, amount })) === 'charged' ? 'paid' : 'failed'; } catch {}
  try { if ((await node.call('bank', 'status', { order }))) return 'paid'; } catch {}
  return 'unknown';
});
