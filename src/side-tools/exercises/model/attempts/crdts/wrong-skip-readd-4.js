// Does nothing when the added item is present.
const s = {};
const show = () => screen.show(Object.keys(s).filter((i) => Object.values(s[i]).some((x) => x % 2)));
node.on('add', ({ item }) => { const e = (s[item] ??= {}), x = e[node.id] ?? 0; e[node.id] = x + (x % 2 ? 0 : 1); show(); });
node.on('remove', ({ item }) => { for (const k in s[item] ?? {}) s[item][k] += s[item][k] % 2; show(); });
node.on('pull', () => s);
setInterval(async () => {
  const o = await node.call(node.peers[Math.floor(Math.random() * 2)], 'pull', {}).catch(() => ({}));
  for (const i in o) for (const k in o[i]) (s[i] ??= {})[k] = Math.max(s[i][k] ?? 0, o[i][k]);
  show();
}, 400);
