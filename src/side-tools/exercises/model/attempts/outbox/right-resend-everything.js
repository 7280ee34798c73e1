node.on('pay', ({ order }) => { payments.record({ order }); });
setInterval(() => { for (const { order } of payments.list()) node.send('warehouse', 'ship', { order }); }, 200);
