// Returns the current term, which may have moved on during the wait.
const cur = () => node.disk.get('t') ?? 0;
node.on('ask', ({ term }) => { const ok = term > cur(); if (ok) node.disk.set('t', term); return { ok, term: cur() }; });
node.on('campaign', async () => {
  while (true) {
    const term = cur() + 1; node.disk.set('t', term);
    const rs = await Promise.all(node.peers.map((p) => node.call(p, 'ask', { term }, { timeout: 200 }).catch(() => ({ ok: false, term: 0 }))));
    if (rs.filter((r) => r.ok).length >= 2) return cur();
    node.disk.set('t', Math.max(cur(), ...rs.map((r) => r.term)));
    await sleep(Math.random() * 800);
  }
});
