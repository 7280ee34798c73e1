const adds = new Map(), dead = new Set(); let n = 0;
const show = () => screen.show([...new Set([...adds].filter(([t]) => !dead.has(t)).map(([, i]) => i))]);
const state = () => ({ adds: [...adds], dead: [...dead] });
async function deliver(p) { while (true) { try { return await node.call(p, 'sync', state()); } catch {} } }
const changed = () => { show(); node.peers.forEach(deliver); };
node.on('add', ({ item }) => { adds.set(node.id + ++n, item); changed(); });
node.on('remove', ({ item }) => { for (const [t, i] of adds) if (i === item) dead.add(t); changed(); });
node.on('sync', (s) => { for (const [t, i] of s.adds) adds.set(t, i); for (const t of s.dead) dead.add(t); show(); });
