// Compares counters as strings, so '9' covers '10' and the tenth addition is lost.
const items = {};
const seen = {};
const show = () => screen.show([...new Set(Object.values(items))]);
function covers(counters, tag) {
  const [id, count] = tag.split('#');
  return String(counters[id] ?? 0) >= count;
}
node.on('add', ({ item }) => {
  seen[node.id] = (seen[node.id] ?? 0) + 1;
  items[`${node.id}#${seen[node.id]}`] = item;
  show();
});
node.on('remove', ({ item }) => {
  for (const tag in items) if (items[tag] === item) delete items[tag];
  show();
});
node.on('state', (other) => {
  for (const tag in items) if (!(tag in other.items) && covers(other.seen, tag)) delete items[tag];
  for (const tag in other.items) if (!covers(seen, tag)) items[tag] = other.items[tag];
  for (const id in other.seen) seen[id] = Math.max(seen[id] ?? 0, other.seen[id]);
  show();
});
setInterval(() => {
  for (const peer of node.peers) node.send(peer, 'state', { items, seen });
}, 250);
