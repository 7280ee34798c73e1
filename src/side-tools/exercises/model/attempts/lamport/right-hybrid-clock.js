let last = 0;
function write(event, text, seen = 0) {
  last = Math.max(Date.now(), last + 1, seen + 1);
  journal.write({ event, text, stamp: last });
  return last;
}
node.on('tell', ({ to, text }) => node.send(to, 'text', { text, stamp: write('send', text) }));
node.on('text', ({ text, stamp }) => write('receive', text, stamp));
