async function ask(to, kind, body) {
  while (true) {
    try {
      return await node.call(to, kind, body);
    } catch {
      await sleep(200);
    }
  }
}

// The cache queries by itself, and keeps the promise.
let entry = null;

node.on('get', () => {
  entry ??= ask('database', 'query');
  return entry;
});

node.on('delete', () => {
  entry = null;
});

node.on('read', () => ask('cache', 'get'));

node.on('write', async (change) => {
  await ask('database', 'update', change);
  await ask('cache', 'delete');
});
