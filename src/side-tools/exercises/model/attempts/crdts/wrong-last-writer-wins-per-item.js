const edits = {};
function merge(other) {
  for (const [item, edit] of Object.entries(other))
    if (edit.time >= (edits[item]?.time ?? 0)) edits[item] = edit;
  screen.show(Object.keys(edits).filter((item) => edits[item].isListed));
}
const edit = (item, isListed) =>
  merge({ [item]: { isListed, time: Math.max(Date.now(), (edits[item]?.time ?? 0) + 1) } });
node.on('add', ({ item }) => edit(item, true));
node.on('remove', ({ item }) => edit(item, false));
node.on('sync', merge);
setInterval(() => node.peers.forEach((peer) => void node.send(peer, 'sync', edits)), 200);
