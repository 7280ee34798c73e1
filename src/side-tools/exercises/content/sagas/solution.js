async function ask(company, kind, trip) {
  while (true) {
    try {
      return await node.call(company, kind, { trip });
    } catch {
      await sleep(200);
    }
  }
}

async function book(trip) {
  const flight = await ask('airline', 'book', trip);
  if (flight !== 'booked') return 'cancelled';
  const room = await ask('hotel', 'book', trip);
  if (room === 'booked') return 'booked';
  await ask('airline', 'cancel', trip);
  return 'cancelled';
}

async function finish(trip) {
  const result = await book(trip);
  const rest = node.disk
    .get('open')
    .filter((t) => t !== trip);
  node.disk.set('open', rest);
  return result;
}

node.on('trip', ({ trip }) => {
  node.disk.append('open', trip);
  return finish(trip);
});

// After a restart, finish what is left.
for (const trip of node.disk.get('open') ?? []) finish(trip);
