# Gives up after 30 attempts until the next restart.
wrong-30-tries.js:
  base-1.js:
    - ["while (true) {", "for (let i = 0; ; i++) { if (i === 30) return;"]
    - ["out().forEach(ship);", "for (const o of out()) ship(o);"]
# Recovery empties the outbox before shipping; a second crash loses orders.
wrong-clear-on-recovery-2.js:
  base-1.js:
    - ["out().forEach(ship);", "const todo = out(); node.disk.set('out', []); todo.forEach(ship);"]
# Clears the outbox when recovery starts, so a second crash loses it.
wrong-clear-on-recovery-3.js:
  base-4.js:
    - ["async function retry(to,", "node.disk.set('box', []); async function retry(to,"]
# Recovery clears the outbox before shipping, so a second crash loses orders.
wrong-clear-on-recovery.js:
  base-1.js:
    - ["out().forEach(ship);", "const todo = out(); if (todo.length) node.disk.set('out', []); for (const o of todo) ship(o);"]
wrong-clears-whole-outbox.js:
  right-interval-relay.js:
    - ["node.disk.set('out', node.disk.get('out').filter(o => o !== order)); } catch {} } }", "} catch { return; } } if (node.disk.get('out')?.length) node.disk.set('out', []); }"]
wrong-dead-letter-after-20.js:
  right-interval-relay.js:
    - ["node.on('pay', ({", "const tries = {}; node.on('pay', ({"]
    - ["try { await", "if ((tries[order] = (tries[order] ?? 0) + 1) > 20) continue; try { await"]
# Gives up after 100 attempts until the next restart.
wrong-give-up.js:
  base-1.js:
    - ["while (true) {", "for (let i = 0; ; i++) { if (i === 100) return;"]
# Ships concurrently and saves the highest finished index as the recovery cursor.
wrong-high-water.js:
  wrong-hundred-retries.js:
    - ["i < 100; i++)", "; i++)"]
    - ["sleep(Math.min(5000, 50 * 2 ** i)); } }", "sleep(50 * 2 ** i); } } node.disk.set('c', Math.max(node.disk.get('c') ?? 0, payments.list().findIndex((p) => p.order === order) + 1));"]
    - ["payments.list())", "payments.list().slice(node.disk.get('c') ?? 0))"]
# Recovers only the last payment.
wrong-last-only-5.js:
  base-3.js:
    - ["payments.list())if(!node.disk.get(order))ship(order);", "payments.list().slice(-1))if(!node.disk.get(order))ship(order);"]
# Marks shipped before the acknowledgement.
wrong-mark-first-5.js:
  base-3.js:
    - ["ship(order){await", "ship(order){node.disk.set(order,1);await"]
# Records the payment, then the outbox row, without a transaction.
wrong-no-transaction-2.js:
  base-1.js:
    - ["node.transaction(() => {", ""]
    - ["}); ship(order);", "ship(order);"]
# Writes the payment and the outbox row separately.
wrong-no-transaction.js:
  base-2.js:
    - ["node.transaction(() => {", ""]
    - ["}); ship(order);", "ship(order);"]
# Payment and outbox are separate writes.
wrong-no-tx.js:
  base-1.js:
    - ["node.transaction(() => {", ""]
    - ["}); ship(order); }); out().forEach(ship);", "ship(order); }); for (const o of out()) ship(o);"]
# Writes the outbox row before the payment, without a transaction.
wrong-outbox-first-2.js:
  base-1.js:
    - ["node.transaction(() => { payments.record({ order }); node.disk.append('out', order);", "node.disk.append('out', order); payments.record({ order"]
wrong-outbox-first.js:
  solution.js:
    - ["node.transaction(() => { payments.record({ order }); node.disk.append('outbox', order);", "node.disk.append('outbox', order); payments.record({ order"]
wrong-payment-first.js:
  solution.js:
    - ["node.transaction(() => {", ""]
    - ["}); ship(order);", "ship(order);"]
# Recovery sends without retries.
wrong-recover-once-5.js:
  base-3.js:
    - ["payments.list())if(!node.disk.get(order))ship(order);", "payments.list())if(!node.disk.get(order))node.send('warehouse','ship',{order});"]
# Recovery empties the outbox before resending, so a second crash loses orders.
wrong-recovery-clears.js:
  base-2.js:
    - ["for (const order of box())", "const pending = box(); node.disk.set('outbox', []); for (const order of pending)"]
# Recovery sends each order once without retrying.
wrong-recovery-once-2.js:
  base-4.js:
    - ["box().forEach(ship);", "box().forEach((order) => node.send('warehouse', 'ship', { order }));"]
# Recovery sends each pending order once, without retries.
wrong-recovery-once.js:
  base-2.js:
    - ["box()) ship(order);", "box()) node.send('warehouse', 'ship', { order });"]
# Removes the first row instead of the acknowledged one.
wrong-shift-2.js:
  base-1.js:
    - ["out().filter((o) => o !== order));", "out().slice(1));"]
# Removes the first outbox entry, not the one that was shipped.
wrong-shift-3.js:
  base-4.js:
    - ["box().filter((o) => o !== order));", "box().slice(1));"]
wrong-shift-overlapping-relays.js:
  right-interval-relay.js:
    - ["node.disk.get('out').filter(o => o !== order));", "node.disk.get('out').slice(1));"]
    - ["setInterval(relay, 1000);", "setInterval(relay, 300);"]
# Removes the first outbox row instead of the acknowledged one.
wrong-shift.js:
  base-2.js:
    - ["box().filter((o) => o !== order));", "box().slice(1));"]
wrong-stale-list.js:
  wrong-cleared-before-acknowledgement.js:
    - ["node.disk.set('outbox', rest);", ""]
    - ["} node.on('pay',", "node.disk.set('outbox', rest); } node.on('pay',"]
# Writes back a snapshot of the outbox taken before the await.
wrong-stale-snapshot.js:
  base-1.js:
    - ["while (true)", "const rows = out(); while (true)"]
    - ["out().filter((o)", "rows.filter((o)"]
