// Keys expire after 60 seconds, so a retry after a long cut is charged again.
node.on('pay', async ({ amount }) => {
  const key = crypto.randomUUID();
  for (let i = 0; ; i++) {
    try { await node.call('bank', 'charge', { amount, key }); return; } catch { await sleep(100); }
  }
});
node.on('charge', ({ amount, key }) => {
  if (!ledger.list().some((c) => c.key === key && Date.now() - c.at < 60000)) ledger.charge({ amount, key, at: Date.now() });
});
