// Keys expire after 60 seconds.
node.on('pay', async ({ amount }) => {
  const key = crypto.randomUUID();
  while (true) {
    try { await node.call('bank', 'charge', { key, amount }); return; } catch { await sleep(100); }
  }
});
node.on('charge', ({ key, amount }, from) => {
  if (!ledger.list().some(c => c.key === key && Date.now() - c.at < 60000)) ledger.charge({ amount, key, at: Date.now() });
});
