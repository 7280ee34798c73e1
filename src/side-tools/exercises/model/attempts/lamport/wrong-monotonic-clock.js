node.on('tell', ({ to, text }) => {
  const stamp = performance.now();
  journal.write({ event: 'send', text, stamp });
  node.send(to, 'text', { text });
});

node.on('text', ({ text }) => {
  const stamp = performance.now();
  journal.write({ event: 'receive', text, stamp });
});
