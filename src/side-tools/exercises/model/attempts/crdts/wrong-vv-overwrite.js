// The version vector is overwritten rather than maximised for other phones.
let dots = [], vv = {};
const show = () => screen.show([...new Set(dots.map((d) => d.item))]);
const has = (l, d) => l.some((e) => e.by === d.by && e.n === d.n);
node.on('add', ({ item }) => { vv[node.id] = (vv[node.id] ?? 0) + 1; dots = [...dots.filter((d) => d.item !== item), { item, by: node.id, n: vv[node.id] }]; show(); });
node.on('remove', ({ item }) => { dots = dots.filter((d) => d.item !== item); show(); });
node.on('s', (o) => {
  dots = [...dots.filter((d) => has(o.dots, d) || d.n > (o.vv[d.by] ?? 0)), ...o.dots.filter((d) => d.n > (vv[d.by] ?? 0))];
  for (const k in o.vv) if (k !== node.id) vv[k] = o.vv[k];
  show();
});
setInterval(() => node.peers.forEach((p) => node.send(p, 's', { dots, vv })), 700);
