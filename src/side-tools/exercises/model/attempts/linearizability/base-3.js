let cur = { ts: 0, v: 0 };
const put = (x) => { if (x.ts > cur.ts) cur = x; };
const any = (k, b) => Promise.any(node.peers.map((p) => retry(p, k, b)));
node.on('put', put);
node.on('get', () => cur);
node.on('write', async (v) => { put({ ts: cur.ts + 1, v }); await any('put', cur); });
node.on('read', async () => {
  put(await any('get', null));
  const x = cur;
  await any('put', x);
  return x.v;
});
async function retry(to, kind, body) {
  while (true) { try { return await node.call(to, kind, body); } catch {} }
}
