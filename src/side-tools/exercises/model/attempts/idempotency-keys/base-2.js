node.on('pay', async ({ amount }) => {
  const key = node.id + n++;
  for (let i = 0; ; i++) {
    try { await node.call('bank', 'charge', { amount, key }); return; } catch { await sleep(50 * 2 ** i); }
  }
});
node.on('charge', ({ amount, key }) => {
  if (!ledger.list().some((c) => c.key === key)) ledger.charge({ amount, key });
});
