async function ask(c, kind, trip) { while (true) { try { return await node.call(c, kind, { trip }); } catch {} } }
function mark(trip, s) { node.disk.set('trips', { ...node.disk.get('trips'), [trip]: s }); }
async function undo(trip) { await ask('airline', 'cancel', trip); await ask('hotel', 'cancel', trip); mark(trip, 'undone'); }
node.on('trip', async ({ trip }) => {
  mark(trip, 'open');
  if (await ask('airline', 'book', trip) === 'booked' && await ask('hotel', 'book', trip) === 'booked') { mark(trip, 'booked'); return 'booked'; }
  undo(trip);
  return 'cancelled';
});
for (const [trip, s] of Object.entries(node.disk.get('trips') ?? {})) if (s === 'open') undo(trip);
