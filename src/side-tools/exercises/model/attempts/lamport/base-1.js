let t = 0;
node.on('tell', ({ to, text }) => {
  const stamp = ++t;
  journal.write({ event: 'send', text, stamp });
  node.send(to, 'text', { text, stamp });
});
node.on('text', ({ text, stamp }) => {
  t = Math.max(t, stamp) + 1;
  journal.write({ event: 'receive', text, stamp: t });
});
