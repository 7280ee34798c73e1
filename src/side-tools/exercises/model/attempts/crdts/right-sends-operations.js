const additions = new Map();
const tombstones = new Set();
function apply({ tag, item, removes = [] }) {
  if (tag) additions.set(tag, item);
  for (const removed of removes) tombstones.add(removed);
  screen.show([...new Set([...additions].filter(([t]) => !tombstones.has(t)).map(([, i]) => i))]);
  return true;
}
function broadcast(operation) {
  apply(operation);
  node.peers.forEach(async (peer) => {
    while (!(await node.call(peer, 'apply', operation).catch(() => false)));
  });
}
node.on('apply', apply);
node.on('add', ({ item }) => broadcast({ tag: crypto.randomUUID(), item }));
node.on('remove', ({ item }) =>
  broadcast({ removes: [...additions].filter(([, i]) => i === item).map(([t]) => t) }),
);
