// Applies a duplicated batch twice.
const mine = [], got = {};
node.on('post', ({ text }) => { mine.push(text); feed.add(text); });
node.on('pull', (at, from) => { node.send(from, 'batch', { at, items: mine.slice(at) }); });
node.on('batch', ({ at, items }, from) => { items.forEach((t, i) => { { feed.add(t); got[from] = at + i + 1; } }); });
setInterval(() => node.peers.forEach((p) => node.send(p, 'pull', got[p] ?? 0)), 5000);
