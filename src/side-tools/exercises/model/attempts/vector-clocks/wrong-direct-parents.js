// Carries only direct parents, not all ancestors.
let vs = []; const dead = new Set();
function receive(v) { v.parents.forEach((t) => dead.add(t)); vs = [...new Set([...vs, v.text])].filter((t) => !dead.has(t)); screen.show(vs); }
node.on('version', receive);
node.on('edit', ({ text }) => { const v = { text, parents: vs }; receive(v); for (const p of node.peers) deliver(p, 'version', v); });
async function deliver(to, kind, body) {
  while (true) { try { return await node.call(to, kind, body); } catch {} }
}
