const open = () => node.disk.get('open') ?? [];
const close = (trip) => node.disk.set('open', open().filter((t) => t !== trip));
async function undo(trip) {
  const list = open();
  await Promise.all(['airline', 'hotel'].map((c) => retry(c, 'cancel', { trip })));
  close(trip);
}
node.on('trip', async ({ trip }) => {
  node.disk.append('open', trip);
  for (const c of ['airline', 'hotel']) {
    if (await retry(c, 'book', { trip }) !== 'booked') { undo(trip); return 'cancelled'; }
  }
  close(trip);
  return 'booked';
});
open().forEach(undo);
async function retry(to, kind, body) {
  while (true) { try { return await node.call(to, kind, body); } catch {} }
}
