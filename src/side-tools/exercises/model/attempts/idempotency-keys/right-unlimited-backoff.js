node.on('pay', async ({ amount }) => {
  const key = `${node.id} ${Math.random()}`;
  for (let waitMs = 100; ; waitMs *= 2) {
    try {
      return await node.call('bank', 'charge', { amount, key }, { timeout: 1000 });
    } catch {
      await sleep(waitMs);
    }
  }
});
const keys = new Set(node.id === 'bank' ? ledger.list().map((c) => c.key) : []);
node.on('charge', ({ amount, key }) => {
  if (!keys.has(key)) ledger.charge({ amount, key });
  keys.add(key);
});
