async function ask(company, kind, trip) {
  try {
    return await node.call(company, kind, { trip });
  } catch {
    return 'timeout';
  }
}

node.on('trip', async ({ trip }) => {
  const flight = await ask('airline', 'book', trip);
  if (flight !== 'booked') return 'cancelled';
  const room = await ask('hotel', 'book', trip);
  if (room === 'booked') return 'booked';
  await ask('airline', 'cancel', trip);
  return 'cancelled';
});
