let copy = { v: 0, value: 0 }, seq = 0;
async function ask(kind, body) {
  while (true) { try { return await Promise.any(node.peers.map((p) => node.call(p, kind, body))); } catch {} }
}

node.on('store', (u) => { adopt(u); });
node.on('get', () => copy);
node.on('write', async (value) => { copy = { v: ++seq, value }; await ask('store', copy); });
node.on('read', async () => {
  const other = await ask('get'); adopt(other); const c = copy; await ask('store', c);
  return c.value;
});
