// Any acknowledgement completes the current payment.
let waiting: any;
node.on('pay', ({ amount }) => new Promise<void>((done) => {
  const seq = (node.disk.get('seq') ?? 0) + 1; node.disk.set('seq', seq);
  const go = () => node.send('bank', 'charge', { amount, seq });
  waiting = { seq, done, timer: setInterval(go, 250) }; go();
}));
node.on('ok', (seq) => { if (waiting) { clearInterval(waiting.timer); waiting.done(); } });
node.on('charge', ({ amount, seq }, from) => {
  if (!ledger.list().some((c) => c.from === from && c.seq >= seq)) ledger.charge({ amount, seq, from });
  node.send(from, 'ok', seq);
});
