// Deduplicates by highest sequence number per sender.
let seq = 0; const top = {};
node.on('post', ({ text }) => { feed.add(text); seq++; for (const p of node.peers) deliver(p, 'share', { seq, text }); });
node.on('share', (m, from) => { if (m.seq > (top[from] ?? 0)) { top[from] = m.seq; feed.add(m.text); } });
async function deliver(to, kind, body) {
  while (true) { try { return await node.call(to, kind, body); } catch {} }
}
