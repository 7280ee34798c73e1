node.on('save', async ({ text }) => {
  while (true) {
    try {
      const lease = await node.call('lock', 'acquire');
      if (lease && await node.call('store', 'write', { text, token: lease.token })) return;
    } catch {}
    await sleep(1200);
  }
});
node.on('write', ({ text, token }) => {
  if (token < (node.disk.get('max') ?? 0)) return false;
  file.write({ text, token });
  
  return true;
});
