// Syncs only if the feed lengths differ.
const add = (text) => { if (!feed.list().includes(text)) feed.add(text); };
node.on('post', ({ text }) => { add(text); });
node.on('sync', (all) => { if (all.length !== feed.list().length) all.forEach(add); });
setInterval(() => node.send(node.peers[Math.floor(Math.random() * node.peers.length)], 'sync', feed.list()), 500);
