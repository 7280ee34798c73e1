// Checks only the last five charges for the key.
node.on('pay', async ({ amount }) => {
  const key = crypto.randomUUID();
  for (let i = 0; ; i++) {
    try { await node.call('bank', 'charge', { amount, key }); return; } catch { await sleep(50 * 2 ** i); }
  }
});
node.on('charge', ({ amount, key }) => {
  if (!ledger.list().slice(-5).some((c) => c.key === key)) ledger.charge({ amount, key });
});
