const adds = {}, gone = new Set(); let n = 0;
const show = () => screen.show([...new Set(Object.keys(adds).filter((t) => !gone.has(t)).map((t) => adds[t]))]);
function apply(op) {
  if (op.tag) adds[op.tag] = op.item; else for (const t of op.tags) gone.add(t);
  show();
}
node.on('op', apply);
function emit(op) { apply(op); for (const p of node.peers) deliver(p, op); }
async function deliver(p, op) {
  for (let i = 0; ; i++) { try { return await node.call(p, 'op', op); } catch { await sleep(50 * 2 ** i); } }
}
node.on('add', ({ item }) => { emit({ tag: node.id + n++, item }); });
node.on('remove', ({ item }) => { emit({ tags: Object.keys(adds).filter((t) => adds[t] === item) }); });
