let state = { items: [], time: 0 };

function merge(other) {
  if (other.time >= state.time) state = other;
  screen.show(state.items);
}
node.on('sync', merge);

function update(change) {
  merge(change);
  for (const peer of node.peers) deliver(peer);
}

node.on('add', ({ item }) => {
  const items = [...new Set([...state.items, item])];
  update({ items, time: Date.now() });
});

node.on('remove', ({ item }) => {
  const items = state.items.filter((i) => i !== item);
  update({ items, time: Date.now() });
});

async function deliver(peer) {
  while (true) {
    try {
      return await node.call(peer, 'sync', state);
    } catch {}
  }
}
