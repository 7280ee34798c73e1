right-backoff-cap-10s.js:
  right-backoff-uncapped.js:
    - ["sleep(100*2**i)}}});", "sleep(Math.min(10000,100*2**i))}}});"]
wrong-30-tries.js:
  right-backoff-uncapped.js:
    - ["i=0;;i++){try{await", "i=0;i<30;i++){try{await"]
    - ["sleep(100*2**i)}}});", "sleep(500)}}});"]
# Acknowledges an early order but discards it.
wrong-ack-early-order.js:
  base-2.js:
    - ["if (n < next)", "if (n !== next)"]
wrong-acknowledges-and-discards.js:
  right-buffers-early-orders.js:
    - ["const buffer = [];", ""]
    - ["buffer[number] = pizza; for (let i = oven.list().length; buffer[i]; i++) oven.bake(buffer[i]);", "if (number === oven.list().length) oven.bake(pizza);"]
wrong-bakes-on-arrival.js:
  right-buffers-early-orders.js:
    - ["buffer = [];", "seen = new Set();"]
    - ["buffer[number] = pizza; for (let i = oven.list().length; buffer[i]; i++) oven.bake(buffer[i]);", "if (!seen.has(number)) oven.bake(pizza); seen.add(number);"]
# Gives up after 30 attempts.
wrong-bounded-retries.js:
  base-3.js:
    - ["while (true)", "for (let i = 0; i < 30; i++)"]
# Acknowledges but drops orders more than 32 ahead.
wrong-buffer-cap.js:
  base-2.js:
    - ["if (n < next)", "if (n < next || n > next + 32)"]
# Forgets ids after 10 s.
wrong-dedupe-ttl-2.js:
  wrong-last-id-only-2.js:
    - ["= [...seen, n].slice(-1);", ".push(n); setTimeout(() => seen.shift(), 10000);"]
# Drains the buffer with if instead of while.
wrong-drain-once-2.js:
  base-4.js:
    - ["while (held.has(next))", "if (held.has(next))"]
# Releases only one buffered order after a gap closes.
wrong-drain-once.js:
  base-5.js:
    - ["while (next in", "if (seq !== next) return; oven.bake(held[next++]); if (next in"]
# Drains at most one buffered order after the one that arrived.
wrong-drain-one-2.js:
  base-1.js:
    - ["while (buf.has(next))", "for (let i = 0; i < 2 && buf.has(next); i++)"]
# Drains only one buffered order after filling a gap.
wrong-drain-one.js:
  base-2.js:
    - ["while (held.has(next))", "for (let k = 0; k < 2 && held.has(next); k++)"]
# Gives up after 50 attempts.
wrong-fifty-tries.js:
  base-1.js:
    - ["while (true)", "for (let i = 0; i < 50; i++)"]
# Accepts any higher number, skipping overtaken orders.
wrong-high-water.js:
  base-2.js:
    - ["held.set(n, pizza);", "next = n; held.set(n, pizza);"]
# Drains at most two buffered orders per message.
wrong-if-drain.js:
  base-3.js:
    - ["while (held.has(next))", "for (let i = 0; i < 2 && held.has(next); i++)"]
# Stop-and-wait that remembers only the last id.
wrong-last-id.js:
  base-1.js:
    - ["0; const buf = new Map();", "-1;"]
    - ["({ pizza }) => {", "({ pizza }) =>"]
    - ["pizza }); });", "pizza }));"]
    - ["buf.set(n, pizza); while (buf.has(next)) oven.bake(buf.get(next++));", "if (n !== next) oven.bake(pizza); next = n;"]
# Gives up after 50 attempts.
wrong-retry-cap-50.js:
  base-4.js:
    - ["while (true)", "for (let i = 0; i < 50; i++)"]
# Remembers only the last 20 ids.
wrong-seen-window.js:
  wrong-seen-ttl.js:
    - ["setTimeout(() => seen.delete(id), 300000);", "if (seen.size > 20) seen.delete([...seen][0]);"]
# Sorts buffered sequence numbers as strings, so 10 comes before 9.
wrong-string-sort-2.js:
  base-3.js:
    - ["while (held.has(next)) {", "for (const k of [...held.keys()].sort()) { if (k !== next) break;"]
# Sorts buffered numbers as strings, so 10 comes before 9 and the buffer sticks.
wrong-string-sort-3.js:
  base-4.js:
    - ["held.set(n, pizza); while (held.has(next)) {", "if (n >= next) held.set(n, pizza); for (const k of [...held.keys()].sort()) { if (k !== next) break;"]
# Sorts buffered sequence numbers as strings, so 10 sorts before 9.
wrong-string-sort-4.js:
  base-5.js:
    - ["held[seq] = pizza; while (next in held) oven.bake(held[next++]); });", "if (seq >= next) held[seq] = pizza; for (const k of Object.keys(held).sort()) { if (+k !== next) break; oven.bake(held[k]); delete held[k]; next++; } });"]
# Sorts buffered sequence numbers as strings, so 10 is visited before 9.
wrong-string-sort-5.js:
  base-1.js:
    - ["while (buf.has(next))", "for (const k of [...buf.keys()].sort()) if (k === next)"]
# Gives up after ten attempts.
wrong-ten-retries.js:
  base-5.js:
    - ["; i++) { try", "i < 10; i++) { try"]
    - ["sleep(50 * 2 ** i);", "sleep(1000);"]
# Uses Date.now() as the order id; two orders in one millisecond collide.
wrong-timestamp-id.js:
  wrong-timestamp-id-2.js:
    - ["const seen = new Set();", ""]
    - ["node.on('bake', ({", "const seen = new Set(); node.on('bake', ({"]
# Gives up after 20 attempts.
wrong-twenty-retries.js:
  base-2.js:
    - ["; i++) { try", "i < 20; i++) { try"]
