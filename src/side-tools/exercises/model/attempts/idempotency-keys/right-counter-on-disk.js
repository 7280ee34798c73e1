const acknowledgements = new Map();
node.on('pay', ({ amount }) => {
  const number = (node.disk.get('count') ?? 0) + 1;
  node.disk.set('count', number);
  const send = () => node.send('bank', 'charge', { amount, number });
  send();
  const timer = setInterval(send, 300);
  return new Promise((resolve) => acknowledgements.set(number, resolve)).finally(() => clearInterval(timer));
});
node.on('charged', (number) => acknowledgements.get(number)?.());
node.on('charge', ({ amount, number }, shop) => {
  if (!ledger.list().some((c) => c.shop === shop && c.number === number))
    ledger.charge({ amount, shop, number });
  node.send(shop, 'charged', number);
});
