// Deduplicates by highest sequence number, so an overtaken post is dropped.
let seq = 0; const hi = {};
async function deliver(p, b) { while (true) { try { return await node.call(p, 'share', b); } catch {} } }
node.on('post', ({ text }) => { feed.add(text); seq++; for (const p of node.peers) deliver(p, { text, seq }); });
node.on('share', (b, from) => { if (b.seq > (hi[from] ?? 0)) { hi[from] = b.seq; feed.add(b.text); } });
