// Takes the peer version vector without max.
let dots = [], vv = {};
const show = () => screen.show([...new Set(dots.map((d) => d.item))]);
node.on('add', ({ item }) => { vv[node.id] = (vv[node.id] ?? 0) + 1; dots = dots.filter((d) => d.item !== item); dots.push({ item, by: node.id, n: vv[node.id] }); show(); });
node.on('remove', ({ item }) => { dots = dots.filter((d) => d.item !== item); show(); });
const has = (ds, d) => ds.some((e) => e.by === d.by && e.n === d.n);
node.on('sync', (o) => {
  dots = [...dots.filter((d) => has(o.dots, d) || d.n > (o.vv[d.by] ?? 0)), ...o.dots.filter((d) => d.n > (vv[d.by] ?? 0))];
  for (const k in o.vv) vv[k] = k === node.id ? vv[k] : o.vv[k];
  show();
});
setInterval(() => { for (const p of node.peers) node.send(p, 'sync', { dots, vv }); }, 500);
