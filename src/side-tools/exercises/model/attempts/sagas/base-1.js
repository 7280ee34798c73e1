async function ask(c, kind, trip) { while (true) { try { return await node.call(c, kind, { trip }); } catch {} } }
const save = (trip, s) => node.disk.set('trips', { ...node.disk.get('trips'), [trip]: s });
async function undo(trip) { await ask('airline', 'cancel', trip); await ask('hotel', 'cancel', trip); save(trip, 'cancelled'); }
node.on('trip', async ({ trip }) => {
  save(trip, 'open');
  if (await ask('airline', 'book', trip) === 'booked' && await ask('hotel', 'book', trip) === 'booked') { save(trip, 'booked'); return 'booked'; }
  undo(trip);
  return 'cancelled';
});
for (const [trip, s] of Object.entries(node.disk.get('trips') ?? {})) if (s === 'open') undo(trip);
