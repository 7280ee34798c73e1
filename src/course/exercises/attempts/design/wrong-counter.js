design({
  nodes: ['a', 'b', 'db'],
  reliable: ['db'],
  calls: [['a', 'add', 1], ['b', 'add', 10], ['a', 'read'], ['b', 'add', 100], ['b', 'read']],
  faults: ['crash', 'drop', 'duplicate'],
  linearizable: 'counter',
});

async function ask(kind, body) {
  for (;;) {
    try {
      return await node.call('db', kind, body);
    } catch {}
  }
}
node.on('add', (amount) => ask('apply', { id: crypto.randomUUID(), amount }));
node.on('read', () => ask('total'));

let total = 0;
node.on('apply', ({ id, amount }) => {
  total += amount;
});
node.on('total', () => total);
