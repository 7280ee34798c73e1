let vv = {}, dots = []; // observed-remove set without tombstones
const draw = () => screen.show([...new Set(dots.map(d => d.item))]);
const push = () => { for (const p of node.peers) node.send(p, 'sync', { vv, dots }); };
node.on('add', ({ item }) => { vv[node.id] = (vv[node.id] ?? 0) + 1; dots = dots.filter(d => d.item !== item); dots.push({ item, by: node.id, n: vv[node.id] }); draw(); push(); });
node.on('remove', ({ item }) => { dots = dots.filter(d => d.item !== item); draw(); push(); });
node.on('sync', o => {
  const has = (l, d) => l.some(e => e.by === d.by && e.n === d.n);
  dots = [...dots.filter(d => has(o.dots, d) || d.n > (o.vv[d.by] ?? 0)), ...o.dots.filter(d => d.n > (vv[d.by] ?? 0))];
  for (const k in o.vv) vv[k] = Math.max(vv[k] ?? 0, o.vv[k]);
  draw();
});
setInterval(push, 2000);
