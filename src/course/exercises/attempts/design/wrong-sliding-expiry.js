// Each read renews a cached permission, so a lost invalidation keeps it alive beyond its TTL.
const SECOND = 1000;
const TTL = 300 * SECOND;
design({
  nodes: ['admin', 'gateway'],
  tables: { acl: { rows: [{ id: 'ann', ok: true }] } },
  calls: [['gateway', 'access'], ['admin', 'revoke'], ['gateway', 'access'], ['gateway', 'access']],
  faults: ['crash', 'drop', 'delay', 'partition'],
  always: {
    'Revoked within TTL': ({ calls }) => {
      const r = calls.find((c) => c.name === 'revoke' && c.returned);
      const late = r && calls.find((c) => c.result === 'allow' && c.start > r.end + TTL);
      return !late || fail('Allowed more than a TTL after the revoke', r, late);
    },
  },
});
const OPTIONS = { timeout: 2 * SECOND };
node.role('admin', () => node.on('revoke', async () => {
  for (;;) try { await db.update('acl', { id: 'ann' }, { ok: false }, OPTIONS); break; } catch { await sleep(10 * SECOND); }
  node.send('gateway', 'invalidate');
}));
node.role('gateway', () => {
  let entry = null;
  node.on('invalidate', () => { entry = null; });
  node.on('access', async () => {
    const now = Date.now();
    if (entry && now < entry.until) {
      entry.until = now + TTL;
      return entry.ok ? 'allow' : 'deny';
    }
    try { entry = { ok: (await db.get('acl', 'ann', OPTIONS)).ok, until: now + TTL }; } catch { return 'deny'; }
    return entry.ok ? 'allow' : 'deny';
  });
});
