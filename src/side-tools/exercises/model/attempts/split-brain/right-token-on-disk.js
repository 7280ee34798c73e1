node.on('save', async ({ text }) => {
  for (; ; await sleep(200)) {
    try {
      const lease = await node.call('lock', 'acquire');
      if (lease) return await node.call('store', 'write', { text, ...lease });
    } catch {}
  }
});
node.on('write', (line) => {
  if (line.token < (node.disk.get('highest') ?? 0)) throw new Error('stale token');
  node.disk.set('highest', line.token);
  file.write(line);
});
