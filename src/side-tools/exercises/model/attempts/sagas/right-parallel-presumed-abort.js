async function ask(to, kind, trip) { for (;;) try { return await node.call(to, kind, { trip }); } catch { await sleep(100); } }
const both = (kind, trip) => Promise.all(['airline', 'hotel'].map(c => ask(c, kind, trip)));
const close = trip => node.disk.set('open', node.disk.get('open').filter(t => t !== trip));
async function undo(trip) { await both('cancel', trip); close(trip); }
node.on('trip', async ({ trip }) => {
  node.disk.append('open', trip);
  const r = await both('book', trip);
  if (r.every(x => x === 'booked')) { close(trip); return 'booked'; }
  undo(trip);
  return 'cancelled';
});
for (const trip of node.disk.get('open') ?? []) undo(trip);
