// The key counter restarts after a shop crash.
let n = 0;
node.on('pay', async ({ amount }) => {
  const key = node.id + ':' + n++;
  while (true) {
    try { await node.call('bank', 'charge', { key, amount }); return; } catch { await sleep(100); }
  }
});
node.on('charge', ({ key, amount }, from) => {
  if (!ledger.list().some(c => c.key === key)) ledger.charge({ amount, key });
});
