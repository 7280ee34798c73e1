// Anti-entropy treats feeds of equal length as equal.
node.on('post', ({ text }) => { feed.add(text); });
node.on('want', (n, from) => { if (n !== feed.list().length) node.send(from, 'give', feed.list()); });
node.on('give', (ts) => { for (const t of ts) if (!feed.list().includes(t)) feed.add(t); });
setInterval(() => node.peers.forEach((p) => node.send(p, 'want', feed.list().length)), 300);
