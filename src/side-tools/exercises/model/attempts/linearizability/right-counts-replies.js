let copy = { version: 0, value: 0 };
let version = 0;
function askMajority(kind, body) {
  return new Promise((resolve) => {
    const replies = [];
    [node.id, ...node.peers].forEach(async (server) => {
      while (replies.length < 2) {
        try {
          if (replies.push(await node.call(server, kind, body, { timeout: 200 })) === 2)
            resolve([...replies]);
          return;
        } catch {}
      }
    });
  });
}
node.on('store', (update) => {
  if (update.version > copy.version) copy = update;
});
node.on('fetch', () => copy);
node.on('write', (value) => askMajority('store', { version: ++version, value }));
node.on('read', async () => {
  const [latest] = (await askMajority('fetch')).sort((x, y) => y.version - x.version);
  await askMajority('store', latest);
  return latest.value;
});
