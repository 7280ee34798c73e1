// The undo writes back a log that it read before awaiting.
async function ask(c, kind, trip) { while (true) { try { return await node.call(c, kind, { trip }); } catch {} } }
const mark = (trip, s) => node.disk.set('trips', { ...node.disk.get('trips'), [trip]: s });
async function undo(trip) { const all = node.disk.get('trips'); await Promise.all(['airline', 'hotel'].map((c) => ask(c, 'cancel', trip))); node.disk.set('trips', { ...all, [trip]: 'done' }); }
node.on('trip', async ({ trip }) => {
  mark(trip, 'open');
  if (await ask('airline', 'book', trip) === 'booked' && await ask('hotel', 'book', trip) === 'booked') { mark(trip, 'done'); return 'booked'; }
  await undo(trip);
  return 'cancelled';
});
for (const [trip, s] of Object.entries(node.disk.get('trips') ?? {})) if (s === 'open') undo(trip);
