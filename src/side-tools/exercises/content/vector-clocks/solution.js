const ids = ['a', 'b', 'c'];
let versions = [];

const hasSeen = (x, y) =>
  ids.every((id) => x.clock[id] >= y.clock[id]);

function receive(version) {
  if (versions.some((v) => hasSeen(v, version))) return;
  versions = versions.filter((v) => !hasSeen(version, v));
  versions.push(version);
  screen.show(versions.map((v) => v.text));
}
node.on('version', receive);

node.on('edit', ({ text }) => {
  const clock = {};
  for (const id of ids) {
    clock[id] = Math.max(
      0,
      ...versions.map((v) => v.clock[id]),
    );
  }
  clock[node.id] += 1;
  const version = { text, clock };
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
