const seen = new Set();
function add(text) { if (seen.has(text)) return false; seen.add(text);  feed.add(text); return true; }
async function deliver(peer, text) {
  for (let i = 0; ; i++) {
    try { return await node.call(peer, 'share', { text }); } catch { await sleep(100 * 2 ** i); }
  }
}
node.on('post', ({ text }) => { add(text); for (const p of node.peers) deliver(p, text); });
node.on('share', ({ text }) => { add(text); });
