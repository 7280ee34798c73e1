// On the shops.
node.on('pay', async ({ amount }) => {
  while (true) {
    try {
      await node.call('bank', 'charge', { amount });
      return;
    } catch {
      await sleep(100);
    }
  }
});

// On the bank.
node.on('charge', ({ amount }) => {
  ledger.charge({ amount });
});
