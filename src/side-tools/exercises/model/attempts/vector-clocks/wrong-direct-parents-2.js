// Lists only direct parents, so a grandchild shows beside its grandparent.
const all = new Set(), dead = new Set();
const live = () => [...all].filter((t) => !dead.has(t));
function receive(v) { all.add(v.text); v.parents.forEach((t) => dead.add(t)); screen.show(live()); }
node.on('version', receive);
node.on('edit', ({ text }) => { const v = { text, parents: live() }; receive(v); for (const p of node.peers) deliver(p, v); });
async function deliver(p, v) { while (true) { try { return await node.call(p, 'version', v); } catch {} } }
