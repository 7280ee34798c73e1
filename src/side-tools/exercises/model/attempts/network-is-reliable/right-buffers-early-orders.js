let sent = 0;
async function deliver(order) {
  while (!(await node.call('kitchen', 'bake', order).catch(() => false)));
}
node.on('order', ({ pizza }) => void deliver({ number: sent++, pizza }));
const buffer = [];
node.on('bake', ({ number, pizza }) => {
  buffer[number] = pizza;
  for (let i = oven.list().length; buffer[i]; i++) oven.bake(buffer[i]);
  return true;
});
