// Acknowledges an equal token without writing; a crash between fence and write loses the text.
let token = null;
node.on('save', async ({ text }) => {
  while (true) {
    try {
      token ??= (await node.call('lock', 'acquire'))?.token ?? null;
      if (token !== null) { if (await node.call('store', 'write', { text, token })) { token = null; return; } token = null; }
    } catch {}
    await sleep(100);
  }
});
node.on('write', (e) => { const max = node.disk.get('max') ?? 0; if (e.token < max) return false; if (e.token === max) return true; node.disk.set('max', e.token); file.write(e); return true; });
