// Gossips only the last five posts.
const add = (t) => { if (!feed.list().includes(t)) feed.add(t); };
node.on('post', ({ text }) => add(text));
node.on('all', (ts) => ts.forEach(add));
setInterval(() => node.send(node.peers[Math.floor(Math.random() * 3)], 'all', feed.list().slice(-5)), 700);
