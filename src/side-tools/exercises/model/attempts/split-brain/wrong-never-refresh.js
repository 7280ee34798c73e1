// Never gets a new token after a rejection.
let token = null;
node.on('save', async ({ text }) => {
  while (true) {
    try {
      token ??= (await node.call('lock', 'acquire'))?.token ?? null;
      if (token !== null) { if (await node.call('store', 'write', { text, token })) return; }
    } catch {}
    await sleep(100);
  }
});
node.on('write', (e) => { if (e.token < (file.list().at(-1)?.token ?? 0)) return false; file.write(e); return true; });
