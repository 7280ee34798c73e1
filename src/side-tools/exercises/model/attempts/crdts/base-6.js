const adds = {}, dead = new Set();
let n = 0;
const show = () => screen.show([...new Set(Object.keys(adds).filter((t) => !dead.has(t)).map((t) => adds[t]))]);
node.on('add', ({ item }) => { adds[node.id + ':' + ++n] = item; show(); });
node.on('remove', ({ item }) => { for (const t in adds) if (adds[t] === item ) dead.add(t); show(); });
node.on('sync', (s) => { Object.assign(adds, s.adds); s.dead.forEach((t) => dead.add(t)); show(); });
setInterval(() => { for (const p of node.peers) node.send(p, 'sync', { adds, dead: [...dead] }); }, 500);
