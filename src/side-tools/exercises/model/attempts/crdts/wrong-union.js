const items = new Set();
const show = () => screen.show([...items]);
node.on('add', ({ item }) => show(items.add(item)));
node.on('remove', ({ item }) => show(items.delete(item)));
node.on('sync', (other) => show(other.forEach((item) => void items.add(item))));
setInterval(() => node.peers.forEach((peer) => void node.send(peer, 'sync', [...items])), 500);
