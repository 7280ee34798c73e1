// An old acknowledgement can finish a newer round.
let copy = { ts: 0, value: 0 }, n = 0;
const waits = new Map();
const adopt = (c) => { if (c.ts > copy.ts) copy = c; };
function round() { return new Promise((done) => {
  const id = ++n; const go = () => node.peers.forEach((p) => node.send(p, 'req', { id, copy }));
  const t = setInterval(go, 200); waits.set(id, () => { clearInterval(t); waits.delete(id); done(); }); go();
}); }
node.on('req', (q, from) => { adopt(q.copy); node.send(from, 'ack', { id: q.id, copy }); });
node.on('ack', (q) => { adopt(q.copy); waits.get(n)?.(); });
node.on('write', async (value) => { copy = { ts: copy.ts + 1, value }; await round(); });
node.on('read', async () => { await round(); const v = copy.value; await round(); return v; });
