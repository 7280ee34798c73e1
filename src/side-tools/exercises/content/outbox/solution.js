const readOutbox = () => node.disk.get('outbox') ?? [];

async function ship(order) {
  while (true) {
    try {
      await node.call('warehouse', 'ship', { order });
      break;
    } catch {
      await sleep(200);
    }
  }
  const rest = readOutbox().filter((o) => o !== order);
  node.disk.set('outbox', rest);
}

node.on('pay', ({ order }) => {
  node.transaction(() => {
    payments.record({ order });
    node.disk.append('outbox', order);
  });
  ship(order);
});

// After a restart, send what is left.
for (const order of readOutbox()) ship(order);
