// Keys expire after 60 s.
node.on('pay', async ({ amount }) => {
  const key = crypto.randomUUID();
  await retry('bank', 'charge', { amount, key });
});
node.on('charge', ({ amount, key }) => {
  if (!ledger.list().some((c) => c.key === key && Date.now() - c.at < 60000)) ledger.charge({ amount, key, at: Date.now() });
});
async function retry(to, kind, body) {
  while (true) { try { return await node.call(to, kind, body); } catch {} }
}
