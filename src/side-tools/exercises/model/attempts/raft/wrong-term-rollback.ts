// After a lost round, saves the highest reply term without comparing with its current term.
const top = (): number => node.disk.get('t') ?? 0;
node.on('ask', ({ term }) => { const ok = term > top(); if (ok) node.disk.set('t', term); return { ok, top: top() }; });
node.on('campaign', async () => {
  for (let wait = 100; ; wait *= 1.5) {
    const term = top() + 1; node.disk.set('t', term);
    const rs = await Promise.all(node.peers.map(p => node.call(p, 'ask', { term }).catch(() => ({ ok: false, top: 0 }))));
    if (rs.filter(r => r.ok).length >= 2) return term;
    node.disk.set('t', Math.max(term, ...rs.map(r => r.top)));
    await sleep(Math.random() * wait);
  }
});
