# Gives up silently after 50 attempts.
wrong-bounded-retries.js:
  base-3.js:
    - ["while (true)", "for (let i = 0; i < 50; i++)"]
# Saves the key counter only after the payment has succeeded.
wrong-counter-after.js:
  wrong-ttl.js:
    - ["key = crypto.randomUUID();", "n = node.disk.get('n') ?? 0, key = node.id + n;"]
    - ["}); node.on('charge',", "node.disk.set('n', n + 1); }); node.on('charge',"]
    - ["&& Date.now() - c.at < 60000)) ledger.charge({ amount, key, at: Date.now()", ")) ledger.charge({ amount, key"]
wrong-counter-in-memory.js:
  solution.js:
    - ["node.on('pay', async", "let count = 0; node.on('pay', async"]
    - ["crypto.randomUUID();", "`${node.id} ${++count}`;"]
# Saves the counter only after the bank has answered.
wrong-counter-saved-late-2.js:
  base-1.js:
    - ["key = crypto.randomUUID();", "n = (node.disk.get('n') ?? 0) + 1, key = node.id + n;"]
    - ["return; } catch", "node.disk.set('n', n); return; } catch"]
# Saves the counter only after the bank has answered.
wrong-counter-saved-late.js:
  wrong-small-random-key.js:
    - ["key = Math.floor(Math.random() * 10000);", "n = (node.disk.get('n') ?? 0) + 1, key = node.id + ':' + n;"]
    - ["return; } catch", "node.disk.set('n', n); return; } catch"]
wrong-key-saved-first.js:
  base-1.js:
    - ["(!ledger.list().some((c) => c.key === key)) ledger.charge({ amount, key", "(node.disk.get(key)) return; node.disk.set(key, true); ledger.charge({ amount"]
# The bank honours a key for only 60 s.
wrong-key-ttl-60s.js:
  wrong-key-expiry.js:
    - ["for (let i = 0; ; i++)", "while (true)"]
# Keys expire after 60 s, so a retry after a longer cut is charged again.
wrong-key-ttl.js:
  base-3.js:
    - ["c.key === key ))", "c.key === key && Date.now() - c.at < 60000))"]
    - ["ledger.charge({ amount, key", "ledger.charge({ amount, key, at: Date.now()"]
wrong-keys-expire-10s.js:
  wrong-key-expiry.js:
    - ["i = 0; ; i++)", "i = 50; ; i = Math.min(i * 2, 5000))"]
    - ["await sleep(100);", "await sleep(i);"]
    - ["(!ledger.list().some((c)", "(!ledger.list().some(c"]
    - ["c.at < 60000))", "c.at < 10000))"]
wrong-keys-in-memory.js:
  base-1.js:
    - ["node.on('charge', ({", "const keys = new Set(); node.on('charge', ({"]
    - ["(!ledger.list().some((c) => c.key === key)) ledger.charge({ amount, key });", "(!keys.has(key)) ledger.charge({ amount }); keys.add(key);"]
# The bank searches only the last 20 charges.
wrong-last-20-keys.js:
  base-1.js:
    - ["(!ledger.list().some((c)", "(!ledger.list().slice(-20).some((c)"]
wrong-last-five-keys.js:
  base-1.js:
    - ["while (true)", "for (let wait = 50; ; wait = Math.min(wait * 2, 5000))"]
    - ["await sleep(100);", "await sleep(wait);"]
    - ["(!ledger.list().some((c)", "(!ledger.list().slice(-5).some(c"]
# The bank checks only the last five charges; a retry after five other payments is charged again.
wrong-last-five.js:
  base-3.js:
    - ["(ledger.list().some((c)", "(ledger.list().slice(-5).some((c)"]
# The bank checks only the last key of each shop; a late duplicate of an older payment is charged again.
wrong-last-key-only.js:
  base-3.js:
    - ["(ledger.list().some((c) => c.key === key ))", "(ledger.list().findLast((c) => c.from === from)?.key === key)"]
    - ["ledger.charge({ amount, key", "ledger.charge({ amount, key, from"]
# The bank checks only the last key of each shop.
wrong-last-key-per-shop-2.js:
  base-3.js:
    - ["(ledger.list().some((c) => c.key === key )) return; ledger.charge({ amount, key", "(ledger.list().filter((c) => c.from === from).at(-1)?.key !== key) ledger.charge({ amount, key, from"]
wrong-last-key-per-shop.js:
  base-3.js:
    - ["while (true)", "for (let wait = 50; ; wait = Math.min(wait * 2, 5000))"]
    - ["await sleep(100);", "await sleep(wait);"]
    - ["(ledger.list().some((c) => c.key === key )) return; ledger.charge({ amount, key", "(ledger.list().findLast(c => c.from === from)?.key !== key) ledger.charge({ amount, key, from"]
# Compares only with the last key of each shop.
wrong-last-per-shop.js:
  wrong-ttl.js:
    - ["}) => { if (!ledger.list().some((c) => c.key === key && Date.now() - c.at < 60000)) ledger.charge({ amount, key, at: Date.now()", "}, from) => { if (ledger.list().findLast((c) => c.from === from)?.key !== key) ledger.charge({ amount, key, from"]
# Searches only the last ten charges for the key.
wrong-last-ten.js:
  wrong-small-random-key.js:
    - ["Math.floor(Math.random() * 10000);", "crypto.randomUUID();"]
    - ["(!ledger.list().some(c", "(!ledger.list().slice(-10).some(c"]
# The key counter restarts after a crash.
wrong-memory-counter-2.js:
  base-1.js:
    - ["node.on('pay', async", "let n = 0; node.on('pay', async"]
    - ["crypto.randomUUID();", "node.id + n++;"]
# The key counter restarts after a shop crash, so a new payment reuses a key.
wrong-memory-counter.js:
  base-3.js:
    - ["node.on('pay', async", "let n = 0; node.on('pay', async"]
    - ["crypto.randomUUID();", "node.id + ':' + ++n;"]
wrong-new-key-per-try.js:
  solution.js:
    - ["const key = crypto.randomUUID();", ""]
    - ["'charge', { amount, key", "'charge', { amount, key: crypto.randomUUID()"]
# Saves the pending key and reuses it for the next payment after a crash.
wrong-pending-key-reuse.js:
  base-2.js:
    - ["node.id + n++;", "node.disk.get('k') ?? crypto.randomUUID(); node.disk.set('k', key);"]
    - ["return; } catch", "node.disk.set('k', null); return; } catch"]
# The key is shop plus performance.now(), rounded to seconds.
wrong-seconds-key.js:
  wrong-small-random-key.js:
    - ["Math.floor(Math.random() * 10000);", "node.id + amount + ':' + Math.floor(performance.now() / 1000);"]
# Saves the key after the charge in a separate write.
wrong-separate-write.js:
  wrong-key-saved-last.js:
    - ["'charge', { amount, key", "'charge', { key, amount"]
    - ["({ amount, key })", "({ key, amount }, from)"]
# Key is a random number below 10000, so keys can collide.
wrong-short-random-key.js:
  base-2.js:
    - ["node.id + n++;", "Math.floor(Math.random() * 10000);"]
# The key is a random number below 10000, so keys collide.
wrong-small-random-key-2.js:
  base-1.js:
    - ["crypto.randomUUID();", "Math.floor(Math.random() * 10000);"]
# Key is time plus amount, without the shop.
wrong-time-amount-key.js:
  base-2.js:
    - ["node.id + n++;", "Date.now() + \":\" + amount;"]
# The key is time and amount, without the shop.
wrong-time-amount.js:
  base-1.js:
    - ["crypto.randomUUID();", "Date.now() + ':' + amount;"]
wrong-time-key.js:
  base-2.js:
    - ["node.id + n++; for (let i = 0; ; i++)", "Date.now() + ':' + amount; for (let i = 50; ; i = Math.min(i * 2, 5000))"]
    - ["sleep(50 * 2 **", "sleep("]
    - ["(!ledger.list().some((c)", "(!ledger.list().some(c"]
wrong-timestamp-as-key.js:
  solution.js:
    - ["crypto.randomUUID();", "Date.now();"]
# The key is time and amount, which collides between shops.
wrong-timestamp-key.js:
  base-3.js:
    - ["crypto.randomUUID();", "Date.now() + ':' + amount;"]
# Saves the key after the charge, in a second write.
wrong-two-writes-2.js:
  base-1.js:
    - ["(!ledger.list().some((c) => c.key === key)) ledger.charge({ amount, key }); });", "(!node.disk.get(key)) { ledger.charge({ amount }); node.disk.set(key, true); } });"]
# Saves the key after the charge in a second write.
wrong-two-writes.js:
  wrong-key-saved-last.js:
    - ["while (true)", "for (let i = 0; ; i++)"]
    - ["await sleep(100);", "await sleep(50 * 2 ** i);"]
# Key is shop id plus an in-memory counter.
wrong-volatile-counter.js:
  base-2.js:
    - ["node.on('pay', async", "let n = 0; node.on('pay', async"]
# The bank keeps its ticket counter in memory.
wrong-volatile-ticket.js:
  base-2.js:
    - ["const key = node.id + n++;", "let key; while (!key) key = await node.call('bank', 'ticket', {}).catch(() => null);"]
    - ["amount, key }); });", "amount, key }); }); node.on('ticket', () => { return ++n; }); let n = 0;"]
