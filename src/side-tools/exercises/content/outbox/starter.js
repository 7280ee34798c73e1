async function ship(order) {
  while (true) {
    try {
      await node.call('warehouse', 'ship', { order });
      return;
    } catch {
      await sleep(200);
    }
  }
}

node.on('pay', ({ order }) => {
  payments.record({ order });
  ship(order);
});
