const adds = {}, gone = new Set(); let n = 0;
const show = () => screen.show([...new Set(Object.keys(adds).filter((t) => !gone.has(t)).map((t) => adds[t]))]);
const state = () => ({ adds, gone: [...gone] });
async function deliver(p) { while (true) { try { return await node.call(p, 'sync', state()); } catch {} } }
function changed() { show(); node.peers.forEach((p) => deliver(p)); }
node.on('sync', (s) => { Object.assign(adds, s.adds); s.gone.forEach((t) => gone.add(t)); show(); });
node.on('add', ({ item }) => { adds[node.id + ++n] = item; changed(); });
node.on('remove', ({ item }) => { for (const t in adds) if (adds[t] === item ) gone.add(t); changed(); });
