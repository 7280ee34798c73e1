const adds = new Map(), dead = new Set(); let n = 0;
function apply(op) {
  if (op.tag) adds.set(op.tag, op.item); else for (const t of op.tags) dead.add(t);
  screen.show([...new Set([...adds].filter(([t]) => !dead.has(t)).map(([, i]) => i))]);
}
function emit(op) { apply(op); node.peers.forEach(async p => { for (;;) try { return await node.call(p, 'op', op); } catch {} }); }
node.on('op', apply);
node.on('add', ({ item }) => emit({ item, tag: node.id + ++n }));
node.on('remove', ({ item }) => emit({ tags: [...adds].filter(([, i]) => i === item).map(([t]) => t) }));
