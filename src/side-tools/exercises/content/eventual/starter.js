node.on('post', ({ text }) => {
  feed.add(text);
  for (const peer of node.peers) {
    node.send(peer, 'share', { text });
  }
});

node.on('share', ({ text }) => {
  feed.add(text);
});
