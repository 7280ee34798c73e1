node.on('save', async ({ text }) => {
  while (true) {
    try {
      const lease = await node.call('lock', 'acquire');
      if (lease) {
        const ok = await node.call('store', 'write', { text, token: lease.token });
        if (ok) return;
      }
    } catch {}
    await sleep(1200);
  }
});
node.on('write', ({ text, token }, from) => {
  if (token < max) return false;
  max = token;
  file.write({ text, token });
  return true;
});
