// Looks for duplicates only in the last five posts.
const add = (t) => { if (!feed.list().slice(-5).includes(t)) feed.add(t); };
node.on('add', add);
node.on('post', ({ text }) => { add(text); for (const p of node.peers) retry(p, 'add', text); });
async function retry(to, kind, body) {
  while (true) { try { return await node.call(to, kind, body); } catch {} }
}
