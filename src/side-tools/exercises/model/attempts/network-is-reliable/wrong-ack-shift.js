// Drops the head of the queue on any acknowledgement, also a duplicate.
let queue = [], n = 0;
node.on('order', ({ pizza }) => { queue.push({ seq: n++, pizza }); });
if (node.id === 'app') setInterval(() => { if (queue.length) node.send('kitchen', 'batch', queue.slice(0, 1)); }, 700);
node.on('ack', (upTo) => { queue.shift(); });
node.on('batch', (os) => {
  for (const o of os) if (o.seq === oven.list().length) oven.bake(o.pizza);
  node.send('app', 'ack', oven.list().length);
});
