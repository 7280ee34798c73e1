// Clears the log when recovery starts; a second crash loses it.
async function ask(c, kind, trip) { while (true) { try { return await node.call(c, kind, { trip }); } catch {} } }
async function run(trip) { const cs = ['airline', 'hotel']; const r = await Promise.all(cs.map((c) => ask(c, 'book', trip))); if (r.every((x) => x === 'booked')) return 'booked'; await Promise.all(cs.map((c) => ask(c, 'cancel', trip))); return 'cancelled'; }
node.on('trip', ({ trip }) => { node.disk.append('log', trip); return run(trip); });
(node.disk.get('log') ?? []).forEach(run);
node.disk.set('log', []);
