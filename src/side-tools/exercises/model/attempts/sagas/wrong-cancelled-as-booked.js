// Replay treats only full as failure; after a half-finished undo caused by a timeout it keeps the other booking.
const ask = (to, kind, trip) => node.call(to, kind, { trip }).catch(() => ask(to, kind, trip));
const undo = (trip) => Promise.all(['airline', 'hotel'].map((c) => ask(c, 'cancel', trip)));
node.on('trip', async ({ trip }) => {
  node.disk.append('trips', trip);
  const r = await Promise.all(['airline', 'hotel'].map((c) => node.call(c, 'book', { trip }).catch(() => 'timeout')));
  if (r.every((x) => x === 'booked')) return 'booked';
  await undo(trip);
  return 'cancelled';
});
(node.disk.get('trips') ?? []).forEach(async (trip) => {
  const r = await Promise.all(['airline', 'hotel'].map((c) => ask(c, 'book', trip)));
  if (r.includes('full')) undo(trip);
});
