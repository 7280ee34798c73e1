node.on('save', async ({ text }) => {
  while (true) {
    try {
      const lease = await node.call('lock', 'acquire');
      if (lease) {
        const line = { text, token: lease.token };
        if (await node.call('store', 'write', line)) return;
      }
    } catch {}
    await sleep(1200);
  }
});

node.on('write', ({ text, token }) => {
  const highest = file.list().at(-1)?.token ?? 0;
  if (token < highest) return false;
  file.write({ text, token });
  return true;
});
