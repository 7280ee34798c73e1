node.on('save', async ({ text }) => {
  while (true) {
    try {
      const start = performance.now();
      const lease = await node.call('lock', 'acquire');
      if (lease && performance.now() - start < 500) {
        const { token } = lease;
        await node.call('store', 'write', { text, token });
        return;
      }
    } catch {}
    await sleep(1200);
  }
});

node.on('write', ({ text, token }) => {
  file.write({ text, token });
});
