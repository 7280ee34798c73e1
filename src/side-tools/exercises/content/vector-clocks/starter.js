function receive(version) {
  screen.show([version.text]);
}
node.on('version', receive);

node.on('edit', ({ text }) => {
  const version = { text };
  receive(version);
  for (const peer of node.peers) deliver(peer, version);
});

async function deliver(peer, version) {
  while (true) {
    try {
      return await node.call(peer, 'version', version);
    } catch {}
  }
}
