node.on('save', async ({ text }) => {
  for (let wait = 100; ; wait = Math.min(wait * 2, 3000)) {
    try {
      const lease = await node.call('lock', 'acquire');
      if (lease) {
        const ok = await node.call('store', 'write', { text, token: lease.token });
        if (ok) return;
      }
    } catch {}
    await sleep(wait * (1 + Math.random()));
  }
});
node.on('write', ({ text, token }) => {
  if (token < (node.disk.get('max') ?? 0)) return false;
  node.disk.set('max', token);
  file.write({ text, token });
  return true;
});
