async function ask(to, kind, trip) {
  while (true) {
    try { return await node.call(to, kind, { trip }); } catch { await sleep(100); }
  }
}
const open = () => node.disk.get('open') ?? [];
const finish = (trip) => node.disk.set('open', open().filter((t) => t !== trip));
async function undo(trip) {
  await Promise.all([ask('airline', 'cancel', trip), ask('hotel', 'cancel', trip)]);
  finish(trip);
}
node.on('trip', async ({ trip }) => {
  node.disk.append('open', trip);
  if (await ask('airline', 'book', trip) === 'booked' && await ask('hotel', 'book', trip) === 'booked') {
    finish(trip);
    return 'booked';
  }
  undo(trip);
  return 'cancelled';
});
for (const trip of open()) undo(trip);
