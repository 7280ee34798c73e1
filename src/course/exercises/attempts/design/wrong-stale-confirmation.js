// A hold lasts 8 s. A buyer who was paused beyond it confirms the next buyer's hold.
const SECOND = 1000;
design({
  nodes: ['api1', 'api2', 'sweeper'],
  tables: { seats: { rows: [{ id: 'A1', state: 'free', owner: null, until: 0 }] } },
  services: { authorize: { idempotencyKeys: true } },
  calls: [['api1', 'buy', 'ann'], ['api2', 'buy', 'bob']],
  faults: ['crash', 'drop', 'delay', 'pause'],
  always: {
    'Ticket holder owns the seat': ({ calls, tables }) => calls.every((c) => c.result !== 'ticket' || tables.seats[0].owner === c.body),
    'One ticket per seat': ({ calls }) => {
      const won = calls.filter((c) => c.result === 'ticket');
      return won.length <= 1 || fail('Two buyers got seat A1', ...won);
    },
  },
  eventually: { 'No hold stays': ({ tables }) => tables.seats.every((s) => s.state !== 'held') },
});
const OPTIONS = { timeout: 2 * SECOND };
node.role('api', () => node.on('buy', async (user) => {
  try {
    if (!await db.update('seats', { id: 'A1', state: 'free' }, { state: 'held', owner: user, until: Date.now() + 8 * SECOND }, OPTIONS)) return 'taken';
    await service.call('authorize', { user }, { idempotencyKey: user, timeout: 3 * SECOND });
    const n = await db.update('seats', { id: 'A1', state: 'held' }, { state: 'sold' }, OPTIONS);
    return n ? 'ticket' : 'expired';
  } catch { return 'unknown'; }
}));
node.role('sweeper', () => setInterval(async () => {
  try { await db.update('seats', { state: 'held', until: { lt: Date.now() } }, { state: 'free', owner: null }, OPTIONS); } catch {}
}, 2 * SECOND));
