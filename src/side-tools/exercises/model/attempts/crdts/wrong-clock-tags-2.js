// Tags are the node name and the wall clock, which repeat within a millisecond or after a jump.
const adds = {}, dead = new Set(); let n = 0;
const show = () => screen.show([...new Set(Object.keys(adds).filter((t) => !dead.has(t)).map((t) => adds[t]))]);
node.on('add', ({ item }) => { adds[node.id + Date.now()] = item; show(); });
node.on('remove', ({ item }) => { for (const t in adds) if (adds[t] === item) dead.add(t); show(); });
node.on('s', ([a, d]) => { Object.assign(adds, a); d.forEach((t) => dead.add(t)); show(); });
setInterval(() => node.peers.forEach((p) => node.send(p, 's', [adds, [...dead]])), 500);
