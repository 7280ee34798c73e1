const adds = new Map(), dead = new Set(); let n = 0;
const draw = () => screen.show([...new Set([...adds].filter(([t]) => !dead.has(t)).map(([, i]) => i))]);
node.on('add', ({ item }) => { adds.set(node.id + ++n, item); draw(); });
node.on('remove', ({ item }) => { for (const [t, i] of adds) if (i === item) dead.add(t); draw(); });
node.on('sync', s => { for (const [t, i] of s.adds) adds.set(t, i); for (const t of s.dead) dead.add(t); draw(); });
setInterval(() => { for (const p of node.peers) node.send(p, 'sync', { adds: [...adds], dead: [...dead] }); }, 500);
