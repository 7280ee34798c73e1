let t = 0;
node.on('tell', ({ to, text }) => {
  t ++;
  journal.write({ event: 'send', text, stamp: t });
  node.send(to, 'text', { text, stamp: t });
});
node.on('text', ({ text, stamp }) => {
  t = Math.max(t, stamp) + 1;
  journal.write({ event: 'receive', text, stamp: t });
});
