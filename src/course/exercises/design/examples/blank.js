design({
  nodes: ['a', 'b'],
  calls: [['a', 'ping']], // [node, name, body]
  // Any of: 'crash', 'partition', 'drop', 'delay',
  // 'duplicate', 'pause', 'clock'.
  faults: [],
  always: {
    'Every answer is pong': ({ calls }) =>
      calls.every(
        (call) => !call.returned || call.result === 'pong',
      ),
  },
});

// Every node runs this code. node.id says which it is.
node.on('ping', () => node.call('b', 'reply'));
node.on('reply', () => 'pong');
