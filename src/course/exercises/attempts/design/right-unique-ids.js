const calls = [];
for (let i = 0; i < 6; i++) calls.push([i % 2 === 0 ? 'a' : 'b', 'next']);

design({
  nodes: ['a', 'b'],
  calls,
  faults: ['crash', 'clock'],
  always: {
    'Ids are unique': ({ calls }) => {
      const ids = calls.filter((call) => call.returned).map((call) => call.result);
      return new Set(ids).size === ids.length;
    },
  },
});

let last = node.disk.get('last') ?? 0;
node.on('next', () => {
  last = Math.max(last + 1, Date.now());
  node.disk.set('last', last);
  return `${node.id}-${last}`;
});
