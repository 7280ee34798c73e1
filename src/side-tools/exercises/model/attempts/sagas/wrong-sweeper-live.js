// The sweeper also cancels a trip that is still being booked.
const live = new Set();
const get = () => node.disk.get('open') ?? [];
const drop = (t) => node.disk.set('open', get().filter((x) => x !== t));
const both = (k, trip) => Promise.all(['airline', 'hotel'].map((c) => node.call(c, k, { trip })));
node.on('trip', async ({ trip }) => {
  live.add(trip); node.disk.append('open', trip);
  const ok = await both('book', trip).then((r) => r.every((x) => x === 'booked'), () => false);
  if (ok) drop(trip);
  live.delete(trip);
  return ok ? 'booked' : 'cancelled';
});
setInterval(() => { for (const t of get()) both('cancel', t).then(() => drop(t), () => {}); }, 1000);
