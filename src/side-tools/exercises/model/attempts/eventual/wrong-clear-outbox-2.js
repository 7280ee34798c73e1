// Clears the whole outbox on an ack, including posts added in flight.
const out = {};
function add(text) { if (!feed.list().includes(text)) feed.add(text); }
node.on('post', ({ text }) => { add(text); for (const p of node.peers) out[p].push(text); });
node.on('sync', (all) => { all.forEach(add); });
node.peers.forEach(async (p) => { out[p] = []; while (true) { if (out[p].length) try { await node.call(p, 'sync', [...out[p]]); out[p] = []; } catch {} await sleep(200); } });
