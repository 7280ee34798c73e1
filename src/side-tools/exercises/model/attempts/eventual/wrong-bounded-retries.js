// Gives up after 100 attempts.
const add = (t) => { if (!feed.list().includes(t)) feed.add(t); };
node.on('post', ({ text }) => { add(text); for (const p of node.peers) deliver(p, 'share', text); });
node.on('share', (t) => { add(t); });
async function deliver(to, kind, body) {
  for (let i = 0; i < 100; i++) { try { return await node.call(to, kind, body); } catch {} }
}
