// On the workers.
node.on('save', async ({ text }) => {
  while (true) {
    try {
      const lease = await node.call('lock', 'acquire');
      if (lease) {
        const { token } = lease;
        await node.call('store', 'write', { text, token });
        return;
      }
    } catch {}
    await sleep(1200);
  }
});

// On the store.
node.on('write', ({ text, token }) => {
  file.write({ text, token });
});
