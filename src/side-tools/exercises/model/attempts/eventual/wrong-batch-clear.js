// Clears the whole outbox on an acknowledgement, including posts added in flight.
const out = {};
node.on('post', ({ text }) => { feed.add(text); for (const p of node.peers) out[p].push(text); });
node.on('share', (ts) => { for (const t of ts) if (!feed.list().includes(t)) feed.add(t); });
for (const p of node.peers) { out[p] = []; (async () => { while (true) { await sleep(200);
  if (out[p].length) try { await node.call(p, 'share', [...out[p]]); out[p] = []; } catch {} } })(); }
