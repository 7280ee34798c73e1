// Tombstones name only direct parents, so a grandparent can be shown with its grandchild.
const all = new Set(), dead = new Set();
const live = () => [...all].filter(t => !dead.has(t));
function receive(v) { all.add(v.text); v.parents.forEach(t => dead.add(t)); screen.show(live()); }
node.on('edit', ({ text }) => { const v = { text, parents: live() }; receive(v); for (const p of node.peers) deliver(p, v); });
async function deliver(peer, v) { while (true) { try { return await node.call(peer, 'version', v); } catch {} } }
node.on('version', receive);
