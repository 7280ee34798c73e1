const companies = ['airline', 'hotel'];
const ask = (company, kind, trip) => node.call(company, kind, { trip }).catch(() => null);
const undo = (trip) =>
  companies.forEach(async (company) => {
    while (!(await ask(company, 'cancel', trip)));
  });
node.on('trip', async ({ trip }) => {
  node.disk.append('trips', trip);
  const replies = await Promise.all(companies.map((company) => ask(company, 'book', trip)));
  if (replies.every((reply) => reply === 'booked')) {
    node.disk.set(trip, 'booked');
    return 'booked';
  }
  undo(trip);
  return 'cancelled';
});
for (const trip of node.disk.get('trips') ?? []) if (!node.disk.get(trip)) undo(trip);
