const readOutbox = () => node.disk.get('outbox') ?? [];

async function ship(order) {
  const rest = readOutbox().filter((o) => o !== order);
  node.disk.set('outbox', rest);
  while (true) {
    try {
      await node.call('warehouse', 'ship', { order });
      break;
    } catch {
      await sleep(200);
    }
  }
}

node.on('pay', ({ order }) => {
  node.transaction(() => {
    payments.record({ order });
    node.disk.append('outbox', order);
  });
  ship(order);
});

for (const order of readOutbox()) ship(order);
