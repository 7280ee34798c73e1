const posts = new Set();
function add(text) {
  if (!posts.has(text)) feed.add(text);
  posts.add(text);
}
node.on('post', ({ text }) => add(text));
node.on('gossip', (texts) => texts.forEach(add));
setInterval(() => node.send(node.peers[Math.floor(Math.random() * 3)], 'gossip', [...posts]), 300);
