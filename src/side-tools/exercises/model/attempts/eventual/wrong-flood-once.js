// Forwards each new post once and never retries.
function got({ text }) { if (feed.list().includes(text)) return; feed.add(text); for (const p of node.peers) node.send(p, 'share', { text }); }
node.on('post', got); node.on('share', got);
