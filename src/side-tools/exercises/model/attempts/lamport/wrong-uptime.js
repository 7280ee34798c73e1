// Stamps with the server's uptime, which works only while all clocks run at the same rate.
const start = performance.now();
let count = 0;
const getStamp = () => performance.now() - start + ++count * 1e-6;
node.on('tell', ({ to, text }) => {
  journal.write({ event: 'send', text, stamp: getStamp() });
  node.send(to, 'text', { text });
});
node.on('text', ({ text }) => journal.write({ event: 'receive', text, stamp: getStamp() }));
