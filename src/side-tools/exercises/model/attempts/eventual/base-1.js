node.on('post', ({ text }) => { feed.add(text); });
setInterval(() => node.send(node.peers[Math.floor(Math.random() * node.peers.length)], 'sync', { all: feed.list() }), 400);
node.on('sync', ({ all }) => { for (const t of all) if (!feed.list().includes(t)) feed.add(t); });
