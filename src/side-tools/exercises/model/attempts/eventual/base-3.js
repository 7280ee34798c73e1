function add(text) { if (!feed.list().includes(text)) feed.add(text); }
node.on('post', ({ text }) => { add(text); });
setInterval(() => { node.send(node.peers[Math.floor(Math.random() * node.peers.length)], 'sync', feed.list()); }, 500);
node.on('sync', (all) => { all.forEach(add); });
