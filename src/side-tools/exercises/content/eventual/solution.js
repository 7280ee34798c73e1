async function deliver(peer, text) {
  while (true) {
    try {
      return await node.call(peer, 'share', { text });
    } catch {
      await sleep(500);
    }
  }
}

node.on('post', ({ text }) => {
  feed.add(text);
  // No await: a slow peer must not hold up the others.
  for (const peer of node.peers) deliver(peer, text);
});

node.on('share', ({ text }) => {
  if (!feed.list().includes(text)) feed.add(text);
});
