let sent = 0;
node.on('order', async ({ pizza }) => {
  const number = ++sent;
  while (true) {
    try {
      await node.call('kitchen', 'bake', { number, pizza });
      return;
    } catch {
      await sleep(100);
    }
  }
});

let baked = 0;
node.on('bake', ({ number, pizza }) => {
  // A duplicate is acknowledged again, but not baked.
  if (number !== baked + 1) return;
  baked = number;
  oven.bake(pizza);
});
