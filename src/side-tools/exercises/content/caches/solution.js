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
let lease = null;
let leaseCount = 0;
let leaseEndsAt = 0;

node.on('get', () => {
  if (cached !== null) return { price: cached };
  const now = performance.now();
  if (lease !== null && now < leaseEndsAt) return {};
  lease = ++leaseCount;
  leaseEndsAt = now + 1000;
  return { lease };
});

node.on('set', (entry) => {
  if (entry.lease === lease) cached = entry.price;
});

node.on('delete', () => {
  cached = null;
  lease = null;
});

// The web servers
node.on('read', async () => {
  while (true) {
    const entry = await ask('cache', 'get');
    if ('price' in entry) return entry.price;
    if ('lease' in entry) {
      const price = await ask('database', 'query');
      node.send('cache', 'set', { ...entry, price });
      return price;
    }
    await sleep(100);
  }
});

node.on('write', async (change) => {
  await ask('database', 'update', change);
  await ask('cache', 'delete');
});
