// The key is time plus amount, without the shop.
node.on('pay', async ({ amount }) => {
  const key = Date.now() + ':' + amount;
  while (true) {
    try { await node.call('bank', 'charge', { key, amount }); return; } catch { await sleep(100); }
  }
});
node.on('charge', ({ key, amount }, from) => {
  if (!ledger.list().some(c => c.key === key)) ledger.charge({ amount, key });
});
