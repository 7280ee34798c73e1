// On the app.
node.on('order', ({ pizza }) => {
  node.send('kitchen', 'bake', { pizza });
});

// On the kitchen.
node.on('bake', ({ pizza }) => {
  oven.bake(pizza);
});
