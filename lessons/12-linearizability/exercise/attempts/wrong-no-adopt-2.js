// Returns the newer of two copies without keeping it or writing it back.
let copy = { v: 0, value: 0 };
function adopt(u) { if (u.v > copy.v) copy = u; }
async function ask(kind, body) {
  while (true) { try { return await Promise.any(node.peers.map((p) => node.call(p, kind, body))); } catch {} }
}
node.on('store', (u) => { adopt(u); });
node.on('get', () => copy);
node.on('write', async (value) => { copy = { v: copy.v + 1, value }; await ask('store', copy); });
node.on('read', async () => {
  const u = await ask('get');
  const seen = u.v > copy.v ? u : copy;
  return seen.value;
});
