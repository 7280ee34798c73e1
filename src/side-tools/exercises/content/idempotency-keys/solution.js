node.on('pay', async ({ amount }) => {
  const key = crypto.randomUUID();
  while (true) {
    try {
      await node.call('bank', 'charge', { amount, key });
      return;
    } catch {
      await sleep(100);
    }
  }
});

node.on('charge', ({ amount, key }) => {
  const isCharged = ledger.list().some((c) => c.key === key);
  if (!isCharged) ledger.charge({ amount, key });
});
