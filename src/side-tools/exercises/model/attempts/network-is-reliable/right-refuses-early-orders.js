let sent = 0;
node.on('order', ({ pizza }) => {
  const order = { number: sent++, pizza };
  const send = () => node.call('kitchen', 'bake', order).catch(() => setTimeout(send, 100));
  send();
});
node.on('bake', ({ number, pizza }) => {
  if (number > oven.list().length) throw new Error('too early');
  if (number === oven.list().length) oven.bake(pizza);
});
