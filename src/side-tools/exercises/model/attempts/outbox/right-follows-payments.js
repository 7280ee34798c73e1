node.on('pay', (order) => payments.record(order));
while (true) {
  const position = node.disk.get('position') ?? 0;
  const payment = payments.list()[position];
  if (payment && (await node.call('warehouse', 'ship', payment).catch(() => false)))
    node.disk.set('position', position + 1);
  else await sleep(250);
}
