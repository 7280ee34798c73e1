let copy = { value: 0 };

// Retries until one other server has replied.
// Together with this server, that is a majority.
async function askOnePeer(kind, body) {
  const ask = (peer) => node.call(peer, kind, body);
  while (true) {
    try {
      return await Promise.any(node.peers.map(ask));
    } catch {}
  }
}

node.on('store', (update) => {
  copy = update;
  node.show(copy.value);
});

node.on('write', async (value) => {
  copy = { value };
  node.show(copy.value);
  await askOnePeer('store', copy);
});

node.on('read', () => copy.value);
