// `added` maps each tag to its item.
// `removed` has a tombstone for each removed tag.
const state = { added: {}, removed: {} };

const liveTags = () =>
  Object.keys(state.added).filter((t) => !state.removed[t]);

function merge({ added, removed }) {
  Object.assign(state.added, added);
  Object.assign(state.removed, removed);
  const items = liveTags().map((tag) => state.added[tag]);
  screen.show([...new Set(items)]);
}
node.on('sync', merge);

function update(change) {
  merge(change);
  for (const peer of node.peers) deliver(peer);
}

let count = 0;
node.on('add', ({ item }) => {
  update({ added: { [`${node.id}${++count}`]: item } });
});

node.on('remove', ({ item }) => {
  const removed = {};
  for (const tag of liveTags()) {
    if (state.added[tag] === item) removed[tag] = true;
  }
  update({ removed });
});

async function deliver(peer) {
  while (true) {
    try {
      return await node.call(peer, 'sync', state);
    } catch {}
  }
}
