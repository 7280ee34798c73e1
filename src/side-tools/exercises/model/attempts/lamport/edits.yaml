# Sets the clock to the stamp in the reply, without max.
wrong-ack-overwrites.js:
  base-1.js:
    - ["node.send(to, 'text', {", "node.call(to, 'text', {"]
    - ["stamp }); });", "stamp }).then((s) => { t = s; }, () => {}); });"]
    - ["stamp: t }); });", "stamp: t }); return t; });"]
# Deduplicates by stamp without the sender.
wrong-dedupe-by-stamp.js:
  base-1.js:
    - ["node.on('tell', ({", "const seen = new Set(); node.on('tell', ({"]
    - ["t = Math.max(t,", "if (seen.has(stamp)) return; seen.add(stamp); t = Math.max(t,"]
# Drops a text whose stamp is below the last one from that sender.
wrong-dedupe-high-water.js:
  base-1.js:
    - ["node.on('text', ({", "const top = {}; node.on('text', ({"]
    - ["stamp }) => {", "stamp }, from) => { if (stamp <= top[from]) return; top[from] = stamp;"]
# Drops a text whose stamp is older than the last from that sender.
wrong-drop-old.js:
  base-2.js:
    - ["node.on('tell', ({", "const last = {}; node.on('tell', ({"]
    - ["stamp }) => {", "stamp }, from) => { if (stamp <= (last[from] ?? 0)) return; last[from] = stamp;"]
# Ignores a message with a stamp below the last from that sender.
wrong-drop-stale.js:
  base-1.js:
    - ["node.on('tell', ({", "const last = {}; node.on('tell', ({"]
    - ["stamp }) => {", "stamp }, from) => { if (stamp <= last[from]) return; last[from] = stamp;"]
# Hybrid clock whose 0.0001 step is lost to floating-point rounding.
wrong-epsilon-2.js:
  base-1.js:
    - ["stamp = ++t;", "stamp = t = Math.max(t + 0.0001, Date.now());"]
    - ["Math.max(t, stamp) + 1;", "Math.max(Date.now(), Math.max(t, stamp) + 0.0001);"]
# Adds 0.0001 to wall-clock stamps, which is below float precision.
wrong-epsilon.js:
  base-1.js:
    - ["stamp = ++t;", "stamp = t = Math.max(Date.now(), t + 0.0001);"]
    - ["Math.max(t, stamp) + 1;", "Math.max(Date.now(), Math.max(t, stamp) + 0.0001);"]
# A receive uses the wall clock and the remote stamp, forgetting the last local stamp.
wrong-hybrid-recv.js:
  base-2.js:
    - ["t ++; journal.write({", "t = Math.max(t + 1, Date.now()); journal.write({"]
    - ["Math.max(t, stamp)", "Math.max(Date.now(), stamp)"]
# Send stamp is max(clock, wall) without a tick when equal.
wrong-hybrid-send-4.js:
  base-1.js:
    - ["stamp = ++t;", "stamp = t = Date.now() >= t ? Date.now() : t + 1;"]
# Uses the wall clock on send unless it equals the last stamp.
wrong-hybrid-send.js:
  base-1.js:
    - ["stamp = ++t;", "stamp = t = Date.now() === t ? t + 1 : Date.now();"]
wrong-ignores-own-clock.js:
  solution.js:
    - ["Math.max(clock, stamp)", "stamp"]
# Adds one only to the local stamp.
wrong-local-plus.js:
  base-2.js:
    - ["Math.max(t, stamp) + 1;", "Math.max(t + 1, stamp);"]
# Adds one only to the remote stamp.
wrong-max-paren.js:
  base-2.js:
    - ["Math.max(t, stamp) + 1;", "Math.max(t, stamp + 1);"]
wrong-maximum-without-increment.js:
  solution.js:
    - ["Math.max(clock, stamp) + 1;", "Math.max(clock, stamp);"]
# Does not step past its own clock on receiving.
wrong-no-local-step.js:
  base-1.js:
    - ["Math.max(t, stamp) + 1;", "Math.max(t, stamp + 1);"]
# Retries on a timeout without removing duplicates.
wrong-retry-2.js:
  base-1.js:
    - ["node.on('tell', ({", "async function retry(to, kind, body) { while (true) { try { return await node.call(to, kind, body); } catch {} } } node.on('tell', ({"]
    - ["node.send(to, 'text', {", "retry(to, 'text', {"]
# Retries after a timeout without removing duplicates.
wrong-retry-no-dedupe-2.js:
  base-1.js:
    - ["node.on('tell', ({", "node.on('tell', async ({"]
    - ["node.send(to, 'text', {", "while (true) { try { return await node.call(to, 'text', {"]
    - ["stamp }); });", "stamp }, { timeout: 5000 }); } catch {} } });"]
# Retries on timeout without deduplication.
wrong-retry.js:
  base-2.js:
    - ["node.on('tell', ({", "node.on('tell', async ({"]
    - ["node.send(to, 'text', { text, stamp: t }); });", "const stamp = t; while (true) { try { await node.call(to, 'text', { text, stamp }, { timeout: 3000 }); return; } catch {} } });"]
# Off by one: an incoming stamp of exactly t + 1 gets an equal receive stamp.
wrong-tie-2.js:
  base-1.js:
    - ["Math.max(t, stamp) + 1;", "stamp > t + 1 ? stamp + 1 : t + 1;"]
# Misses the case of equal stamps when catching up.
wrong-tie-3.js:
  base-2.js:
    - ["t = Math.max(t, stamp) + 1;", "if (stamp > t) t = stamp + 1; else if (stamp < t) t++;"]
# Receive stamp can equal the send stamp.
wrong-tie-4.js:
  base-1.js:
    - ["Math.max(t, stamp) + 1;", "Math.max(t + 1, stamp);"]
# Corrects the wall clock by an offset on receive only; a backward jump breaks order.
wrong-wall-offset.js:
  base-1.js:
    - ["let t = 0; node.on('tell',", "let t = 0, off = 0; node.on('tell',"]
    - ["stamp = ++t;", "stamp = Date.now() + ++off;"]
    - ["t = Math.max(t, stamp) + 1;", "off = Math.max(off, stamp - Date.now()) + 1; t = Date.now() + off;"]
# Hybrid clock that does not add one on send.
wrong-wall-send-2.js:
  base-1.js:
    - ["stamp = ++t;", "stamp = t = Math.max(t, Date.now());"]
# A send uses the wall clock if it is ahead or equal, so two events in one ms tie.
wrong-wall-send.js:
  base-2.js:
    - ["t ++; journal.write({", "t = Date.now() >= t ? Date.now() : t + 1; journal.write({"]
