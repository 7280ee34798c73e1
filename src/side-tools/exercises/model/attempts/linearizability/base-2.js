let copy = { v: 0, n: 0 };
const adopt = (u) => { if (u.n > copy.n) copy = u; };
async function ask(kind, body) {
  while (true) { try { return await Promise.any(node.peers.map((p) => node.call(p, kind, body))); } catch {} }
}
node.on('store', (u) => { adopt(u); });
node.on('get', () => copy);
node.on('write', async (v) => { copy = { v, n: copy.n + 1 }; await ask('store', copy); });
node.on('read', async () => {
  adopt(await ask('get'));
  const c = copy;
  await ask('store', c);
  return c.v;
});
