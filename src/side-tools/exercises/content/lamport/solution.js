let clock = 0;

node.on('tell', ({ to, text }) => {
  clock += 1;
  journal.write({ event: 'send', text, stamp: clock });
  node.send(to, 'text', { text, stamp: clock });
});

node.on('text', ({ text, stamp }) => {
  clock = Math.max(clock, stamp) + 1;
  journal.write({ event: 'receive', text, stamp: clock });
});
