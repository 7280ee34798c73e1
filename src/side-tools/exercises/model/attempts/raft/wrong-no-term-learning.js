// Never learns higher terms from refusals; with backoff it catches up very slowly.
const cur = () => node.disk.get('t') ?? 0;
node.on('campaign', async () => {
  for (let i = 0; ; i++) {
    const term = cur() + 1; node.disk.set('t', term);
    const rs = await Promise.all(node.peers.map((p) => node.call(p, 'ask', term).catch(() => null)));
    if (rs.filter((x) => x?.ok).length >= 2) return term;
    await sleep(Math.random() * 100 * 2 ** i);
  }
});
node.on('ask', (term) => { const ok = term > cur(); if (ok) node.disk.set('t', term); return { ok, term: cur() }; });
