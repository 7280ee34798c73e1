// Deduplicates with the highest number per sender, so an overtaken post is dropped.
let seq = 0; const high = {};
const seen = new Set();
function add(text) { if (!seen.has(text)) { seen.add(text); feed.add(text); } }
async function deliver(peer, text, n) {
  for (let wait = 50; ; wait *= 2) { try { return await node.call(peer, 'share', { text, n }); } catch { await sleep(wait); } }
}
node.on('post', ({ text }) => { add(text); seq++; for (const p of node.peers) deliver(p, text, seq); });
node.on('share', ({ text, n }, from) => { if (n > (high[from] ?? 0)) { high[from] = n; add(text); } });
