// One pending slot with background undo: the next trip overwrites it.
async function ask(c, kind, trip) { while (true) { try { return await node.call(c, kind, { trip }); } catch {} } }
const mark = (trip, s) => node.disk.set('trips', { [trip]: s });
async function undo(trip) { await Promise.all(['airline', 'hotel'].map((c) => ask(c, 'cancel', trip))); mark(trip, 'done'); }
node.on('trip', async ({ trip }) => {
  mark(trip, 'open');
  if (await ask('airline', 'book', trip) === 'booked' && await ask('hotel', 'book', trip) === 'booked') { mark(trip, 'done'); return 'booked'; }
  undo(trip);
  return 'cancelled';
});
for (const [trip, s] of Object.entries(node.disk.get('trips') ?? {})) if (s === 'open') undo(trip);
