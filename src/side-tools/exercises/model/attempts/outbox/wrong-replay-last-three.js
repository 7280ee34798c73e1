async function ship(order) { for (;;) try { return await node.call('warehouse', 'ship', { order }); } catch {} }
node.on('pay', ({ order }) => { payments.record({ order }); ship(order); });
for (const p of payments.list().slice(-3)) ship(p.order);
