// Gossips only the five newest posts.
const add = (text) => { if (!feed.list().includes(text)) feed.add(text); };
node.on('post', ({ text }) => { add(text); });
node.on('sync', (all) => { all.forEach(add); });
setInterval(() => node.send(node.peers[Math.floor(Math.random() * node.peers.length)], 'sync', feed.list().slice(-5)), 500);
