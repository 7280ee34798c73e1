// Once 'send' has returned, the message must reach
// the receiver. It may arrive more than once.
design({
  nodes: ['sender', 'receiver'],
  calls: [
    ['sender', 'send', 'hello'],
    ['sender', 'send', 'bye'],
  ],
  faults: ['crash', 'drop', 'delay', 'partition'],
  outputs: { inbox: ['receiver'] },
  eventually: {
    'Accepted messages arrive': ({ calls, outputs }) => {
      const texts = outputs.inbox.map(({ value }) => value);
      for (const call of calls)
        if (call.returned && !texts.includes(call.body))
          fail(`'${call.body}' never arrived.`, call);
      return true;
    },
  },
});

// The messages that the receiver hasn't confirmed.
let pending = node.disk.get('pending') ?? [];

node.on('send', (text) => {
  pending = [...pending, text];
  node.disk.set('pending', pending);
});

// Sends them again and again, until they are confirmed.
setInterval(() => {
  for (const text of pending)
    node.send('receiver', 'message', text);
}, 250);

node.on('message', (text, from) => {
  inbox.add(text);
  node.send(from, 'confirm', text);
});

node.on('confirm', (text) => {
  pending = pending.filter((other) => other !== text);
  node.disk.set('pending', pending);
});
