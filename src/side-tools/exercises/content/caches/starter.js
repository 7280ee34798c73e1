async function ask(to, kind, body) {
  while (true) {
    try {
      return await node.call(to, kind, body);
    } catch {
      await sleep(200);
    }
  }
}

// The cache
let cached = null;

node.on('get', () => ({ price: cached }));

node.on('set', ({ price }) => {
  cached = price;
});

node.on('delete', () => {
  cached = null;
});

// The web servers
node.on('read', async () => {
  const entry = await ask('cache', 'get');
  if (entry.price !== null) return entry.price;
  const price = await ask('database', 'query');
  node.send('cache', 'set', { price });
  return price;
});

node.on('write', async (change) => {
  await ask('database', 'update', change);
  await ask('cache', 'delete');
});
