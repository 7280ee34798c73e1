// Carries only direct parents, so a grandparent shows next to its replacement.
const all = new Set(), dead = new Set();
const shown = () => [...all].filter((t) => !dead.has(t));
function receive(v) { all.add(v.text); v.past.forEach((t) => dead.add(t)); screen.show(shown()); }
node.on('edit', ({ text }) => { const v = { text, past: shown() }; receive(v); for (const p of node.peers) deliver(p, v); });
async function deliver(p, v) { while (true) { try { return await node.call(p, 'version', v); } catch {} } }
node.on('version', receive);
