node.on('pay', async ({ order, amount }) => {
  const charge = async (timeout = 500) => (await node.call('bank', 'charge', { order, amount }, { timeout })) === 'charged' ? 'paid' : 'failed';
  const status = () => node.call('bank', 'status', { order });
  try { return await charge(); } catch {
    try { return await status() === 'charged' ? 'paid' : 'failed'; } catch { return 'unknown'; }
  }
});
