let copy = { version: 0, value: 0 };

async function askOnePeer(kind, body) {
  const ask = (peer) => node.call(peer, kind, body);
  while (true) {
    try {
      return await Promise.any(node.peers.map(ask));
    } catch {}
  }
}

function store(update) {
  if (update.version > copy.version) copy = update;
  node.show(copy.value);
}
node.on('store', store);
node.on('fetch', () => copy);

node.on('write', async (value) => {
  store({ version: copy.version + 1, value });
  await askOnePeer('store', copy);
});

node.on('read', async () => {
  store(await askOnePeer('fetch'));
  const latest = copy;
  // Write back, so that no later read can miss it.
  await askOnePeer('store', latest);
  return latest.value;
});
