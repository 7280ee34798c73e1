// An acknowledgement clears posts queued while the batch was in flight.
const out = Object.fromEntries(node.peers.map(p => [p, []]));
node.on('post', ({ text }) => { feed.add(text); for (const p of node.peers) out[p].push(text); });
node.peers.forEach(async p => { while (true) {
  if (out[p].length) try { await node.call(p, 'sync', { all: [...out[p]] }); out[p] = []; } catch {}
  await sleep(200);
} });
node.on('sync', ({ all }) => { for (const t of all) if (!feed.list().includes(t)) feed.add(t); });
