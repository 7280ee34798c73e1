// Keeps a tombstone only for a known tag, so a remove that overtakes its add is lost.
const live = new Map(), dead = new Set();
function apply(op) {
  if (op.tag && !dead.has(op.tag)) live.set(op.tag, op.item);
  for (const t of op.kill ?? []) if (live.delete(t)) dead.add(t);
  screen.show([...new Set(live.values())]);
}
const deliver = (p, op) => node.call(p, 'op', op).catch(() => deliver(p, op));
const edit = (op) => { apply(op); node.peers.forEach((p) => deliver(p, op)); };
node.on('op', apply);
node.on('add', ({ item }) => edit({ item, tag: crypto.randomUUID() }));
node.on('remove', ({ item }) => edit({ kill: [...live].filter(([, i]) => i === item).map(([t]) => t) }));
