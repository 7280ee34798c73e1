// Remembers only the last key of each shop.
node.on('pay', async ({ amount }) => {
  const key = crypto.randomUUID();
  while (true) {
    try { await node.call('bank', 'charge', { key, amount }); return; } catch { await sleep(100); }
  }
});
node.on('charge', ({ key, amount }, from) => {
  if (ledger.list().findLast(c => c.from === from)?.key !== key) ledger.charge({ amount, key, from });
});
