// Accepts an acknowledgement of an earlier round.
let v = 0, value = 0, id = 0; const waiting = new Map();
const adopt = (m) => { if (m.v > v) { v = m.v; value = m.value; } };
node.on('sync', (m, from) => { adopt(m); node.send(from, 'ack', { id: m.id, v, value }); });
node.on('ack', (m) => { adopt(m); waiting.get(id)?.(m); });
const round = () => new Promise((done) => {
  const me = ++id, go = () => node.peers.forEach((p) => node.send(p, 'sync', { id: me, v, value }));
  const t = setInterval(go, 250);
  waiting.set(me, (m) => { clearInterval(t); waiting.delete(me); done(m); }); go();
});
node.on('write', async (x) => { v++; value = x; await round(); });
node.on('read', async () => (await round()).value);
