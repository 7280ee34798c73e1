# Gives up a cancel after 10 tries with doubling backoff (about 55 s).
wrong-10-backoffs.js:
  base-1.js:
    - ["while (true)", "for (let i = 0; kind === 'book' || i < 10; i++)"]
    - ["} catch {} }", "} catch { await sleep(100 * 2 ** i); } }"]
    - ["ask('airline', 'cancel', trip); await ask('hotel', 'cancel', trip); save(trip, 'cancelled');", "Promise.all(['airline', 'hotel'].map((c) => ask(c, 'cancel', trip))); save(trip, 'done');"]
    - ["'booked'); return 'booked'; }", "'done'); return 'booked'; } await"]
# Gives up a cancel after 20 tries.
wrong-20-cancels.js:
  base-1.js:
    - ["while (true)", "for (let i = 0; kind === 'book' || i < 20; i++)"]
    - ["ask('airline', 'cancel', trip); await ask('hotel', 'cancel', trip); save(trip, 'cancelled');", "Promise.all(['airline', 'hotel'].map((c) => ask(c, 'cancel', trip))); save(trip, 'done');"]
    - ["'booked'); return 'booked'; }", "'done'); return 'booked'; } await"]
wrong-assumes-airline-never-full.js:
  right-parallel-presumed-abort.js:
    - ["(r.every(x => x === 'booked'))", "(r[1] === 'booked')"]
# Saves the booked mark on a timer, after returning.
wrong-booked-saved-late.js:
  base-2.js:
    - ["mark(trip, 'booked');", "setTimeout(() => mark(trip, 'booked'), 0);"]
# Gives up cancelling after 30 tries.
wrong-bounded-retry-5.js:
  base-3.js:
    - ["rpc(p,k,b){for(;;){try{return", "rpc(p,k,b){for(let t=0;t<30;t++){try{return"]
# Gives up any request, including cancel, after 50 attempts.
wrong-bounded-retry.js:
  base-1.js:
    - ["while (true)", "for (let i = 0; i < 50; i++)"]
wrong-cancel-20-tries.js:
  right-parallel-presumed-abort.js:
    - ["trip) { for (;;)", "trip) { for (let i = 0; i < 20; i++)"]
# Tries a cancel only 20 times.
wrong-cancel-cap.js:
  base-2.js:
    - ["while (true)", "for (let i = 0; kind === 'book' || i < 20; i++)"]
# Recovery clears the log before undoing, so a second crash loses the trip.
wrong-clear-on-recovery.js:
  base-1.js:
    - ["'open') undo(trip);", "'open') { save(trip, 'cancelled'); undo(trip); }"]
# Marks the trip cancelled before the undo has finished.
wrong-done-before-undo.js:
  base-1.js:
    - ["undo(trip); return", "save(trip, 'cancelled'); undo(trip); return"]
# Marks the trip undone before the cancels have arrived.
wrong-mark-before-undo.js:
  base-2.js:
    - ["undo(trip) {", "undo(trip) { mark(trip, 'undone');"]
wrong-progress-in-memory.js:
  solution.js:
    - ["for (const trip of node.disk.get('open') ?? []) finish(trip);", ""]
# Forgets the trip after the first cancel reply.
wrong-race-5.js:
  base-3.js:
    - ["Promise.all(['airline','hotel'].map(c=>rpc(c,'cancel',{trip})));done(trip)}", "Promise.race(['airline','hotel'].map(c=>rpc(c,'cancel',{trip})));done(trip)}"]
# Marks the trip cancelled when either cancel has answered.
wrong-race-cancel.js:
  base-1.js:
    - ["ask('airline', 'cancel', trip); await ask('hotel', 'cancel', trip);", "Promise.race([ask('airline', 'cancel', trip), ask('hotel', 'cancel', trip)]);"]
# Closes the trip when the first cancellation is confirmed.
wrong-race-undo-2.js:
  base-5.js:
    - ["const list = open(); await Promise.all(['airline', 'hotel'].map((c)", "await Promise.race(['airline', 'hotel'].map((c)"]
# Marks the undo as finished when either cancel is acknowledged.
wrong-race-undo.js:
  base-4.js:
    - ["Promise.all([ask('airline', 'cancel', trip),", "Promise.race([ask('airline', 'cancel', trip),"]
# Recovers only the first open trip.
wrong-recover-first-5.js:
  base-3.js:
    - ["get().forEach(undo);", "get().slice(0,1).forEach(undo);"]
# Recovery undoes only the first open trip.
wrong-recover-first-only-2.js:
  base-2.js:
    - ["'open') undo(trip);", "'open') { undo(trip); break; }"]
# Recovery undoes only the first open trip.
wrong-recover-first-only.js:
  base-1.js:
    - ["'open') undo(trip);", "'open') { undo(trip); break; }"]
wrong-recovers-only-last.js:
  right-parallel-presumed-abort.js:
    - ["(const trip of", "(const trip of ("]
    - ["node.disk.get('open') ?? [])", "node.disk.get('open') ?? []).slice(-1))"]
wrong-recovery-cancels-once.js:
  right-parallel-presumed-abort.js:
    - ["[]) undo(trip);", "[]) { node.send('airline', 'cancel', { trip }); node.send('hotel', 'cancel', { trip }); }"]
wrong-recovery-clears-log-first.js:
  right-parallel-presumed-abort.js:
    - ["for (const trip of", "const old ="]
    - ["node.disk.get('open') ?? [])", "node.disk.get('open') ?? []; if (old.length) node.disk.set('open', []); for (const trip of old)"]
# Recovery clears the log before undoing, so a second crash leaves half a trip.
wrong-recovery-clears.js:
  base-4.js:
    - ["for (const trip of open())", "const old = open(); node.disk.set('open', []); for (const trip of old)"]
# Recovery undoes open trips and then clears the whole log, including newer trips.
wrong-recovery-snapshot.js:
  base-1.js:
    - ["for (const [trip, s] of", "const open ="]
    - ["{})) if (s === 'open') undo(trip);", "{}).filter(e => e[1] === 'open'); if (open.length) Promise.all(open.map(e => undo(e[0]))).then(() => node.disk.set('trips', {}));"]
# Keeps only the current trip on disk while undoing in the background.
wrong-single-slot-2.js:
  base-2.js:
    - ["...node.disk.get('trips'), [trip]:", "[trip]:"]
# Keeps one open trip only, although an undo can outlive its call.
wrong-single-slot-3.js:
  base-5.js:
    - ["const list = open();", ""]
    - ["node.disk.append('open', trip);", "node.disk.set('open', [trip]);"]
# Remembers only one open trip.
wrong-single-slot-5.js:
  base-3.js:
    - ["node.on('trip',async({trip})=>{node.disk.set('o',[...get(),trip]);const", "node.on('trip',async({trip})=>{node.disk.set('o',[trip]);const"]
# Stores only one open trip, so a new trip overwrites one that is still being undone.
wrong-single-slot.js:
  base-4.js:
    - ["node.disk.append('open', trip);", "node.disk.set('open', [trip]);"]
# Undo writes back a list read before its await.
wrong-stale-list-5.js:
  base-3.js:
    - ["undo(trip){await", "undo(trip){const o=get();await"]
    - ["Promise.all(['airline','hotel'].map(c=>rpc(c,'cancel',{trip})));done(trip)}", "Promise.all(['airline','hotel'].map(c=>rpc(c,'cancel',{trip})));node.disk.set('o',o.filter(x=>x!==trip))}"]
# Undo writes back a list that it read before awaiting.
wrong-stale-list.js:
  base-5.js:
    - ["close(trip); }", "node.disk.set('open', list.filter((t) => t !== trip)); }"]
# Undo writes back a copy of the table read before its awaits.
wrong-stale-snapshot-2.js:
  base-2.js:
    - ["undo(trip) {", "undo(trip) { const all = node.disk.get('trips');"]
    - ["mark(trip, 'undone');", "node.disk.set('trips', { ...all, [trip]: 'undone' });"]
# The undo writes back a snapshot of the log read before its awaits.
wrong-stale-snapshot.js:
  base-1.js:
    - ["undo(trip) {", "undo(trip) { const t = node.disk.get('trips');"]
    - ["save(trip, 'cancelled');", "t[trip] = 'cancelled'; node.disk.set('trips', t);"]
# A sweeper cancels trips open for 2 s, while the handler may still return booked.
wrong-sweeper-race-2s.js:
  base-1.js:
    - ["if (await ask('airline', 'book',", "setTimeout(() => { if (node.disk.get('trips')[trip] === 'open') undo(trip); }, 2000); if (await ask('airline', 'book',"]
# A sweeper cancels trips open for 5 s, while the handler may still return booked.
wrong-sweeper-race.js:
  base-1.js:
    - ["if (await ask('airline', 'book',", "setTimeout(() => { if (node.disk.get('trips')[trip] === 'open') undo(trip); }, 5000); if (await ask('airline', 'book',"]
wrong-timed-out-step-not-undone.js:
  solution.js:
    - ["await sleep(200);", "if (kind === 'book') return 'timeout';"]
# Cancels on a timeout without logging the decision; recovery then books a trip reported as cancelled.
wrong-timeout-forward.js:
  wrong-cancelled-as-booked.js:
    - ["await undo(trip);", "undo(trip);"]
    - ["(r.includes('full'))", "(r.some((x) => x !== 'booked'))"]
