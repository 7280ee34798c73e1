// The key is a random number below 10000.
node.on('pay', async ({ amount }) => {
  const key = Math.floor(Math.random() * 10000);
  while (true) {
    try { await node.call('bank', 'charge', { key, amount }); return; } catch { await sleep(100); }
  }
});
node.on('charge', ({ key, amount }, from) => {
  if (!ledger.list().some(c => c.key === key)) ledger.charge({ amount, key });
});
