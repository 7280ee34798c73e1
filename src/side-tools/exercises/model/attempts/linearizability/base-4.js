let copy = { ts: 0, value: 0 };
const adopt = (c) => { if (c.ts > copy.ts) copy = c; };
async function ask(kind, body) {
  while (true) { try { return await Promise.any(node.peers.map((p) => node.call(p, kind, body))); } catch {} }
}
node.on('store', (c) => { adopt(c); return true; });
node.on('get', () => copy);
node.on('write', async (value) => { copy = { ts: copy.ts + 1, value }; await ask('store', copy); });
node.on('read', async () => {
  adopt(await ask('get'));
  const seen = copy;
  await ask('store', seen);
  return seen.value;
});
