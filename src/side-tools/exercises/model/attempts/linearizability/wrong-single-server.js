let value = 0;
node.on('write', (next) => {
  value = next;
});
node.on('fetch', () => value);
node.on('read', async () => {
  while (true) {
    try {
      return await node.call('a', 'fetch');
    } catch {}
  }
});
