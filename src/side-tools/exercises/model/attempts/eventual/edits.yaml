# Gives up after 100 tries.
wrong-100-tries.js:
  wrong-10-backoffs.js:
    - ["i < 10; i++)", "i < 100; i++)"]
    - ["sleep(100 * 2 ** i);", "sleep(500);"]
# Clears the whole outbox on an ack, including posts added while the batch was in flight.
wrong-clear-outbox.js:
  wrong-batch-clear.js:
    - ["await sleep(200);", "await sleep(100);"]
    - ["[...out[p]]);", "out[p]);"]
wrong-flood-50-tries.js:
  right-flood-retry.js:
    - ["i=0;;i++){try{return", "i=0;i<50;i++){try{return"]
# Deduplicates by highest sequence number per origin.
wrong-high-water-3.js:
  base-2.js:
    - ["text); }); node.on('share', ({ text }) => { add(text); });", "{ text, n: seq }); seq++; }); let seq = 1; const top = {}; node.on('share', ({ text: m }, from) => { if (m.n > (top[from] ?? 0)) { top[from] = m.n; feed.add(m.text); } });"]
# Gossips only the 50 newest posts.
wrong-last-fifty.js:
  base-3.js:
    - ["feed.list());", "feed.list().slice(-50));"]
# Gossips only the last five posts.
wrong-last-five-3.js:
  base-1.js:
    - ["all: feed.list()", "all: feed.list().slice(-5)"]
# Gossips only the five newest posts.
wrong-last-five-4.js:
  base-3.js:
    - ["feed.list());", "feed.list().slice(-5));"]
wrong-last-five.js:
  right-gossip-100ms.js:
    - ["node.peers)node.send(p,'sync',feed.list())},100);", "node.peers)node.send(p,'sync',feed.list().slice(-5))},500);"]
# Gossips only the last 20 posts.
wrong-last-twenty.js:
  base-1.js:
    - ["all: feed.list()", "all: feed.list().slice(-20)"]
# Skips the merge when both feeds have the same length.
wrong-length-digest-2.js:
  base-3.js:
    - ["all.forEach(add);", "if (all.length !== feed.list().length) all.forEach(add);"]
# Skips a sync when both feeds have the same length.
wrong-length-digest-3.js:
  base-1.js:
    - ["({ all }) => {", "({ all }) => { if (all.length === feed.list().length) return;"]
# Skips the merge when both feeds have equal length.
wrong-length-digest.js:
  wrong-last-five-2.js:
    - ["ts.forEach(add));", "{ if (ts.length !== feed.list().length) ts.forEach(add); });"]
    - ["feed.list().slice(-5)), 700);", "feed.list()), 700);"]
wrong-limited-tries.js:
  solution.js:
    - ["while (true)", "for (let i = 0; i < 50; i++)"]
# Forgets seen posts after 60 seconds.
wrong-seen-ttl.js:
  base-2.js:
    - ["feed.add(text);", "setTimeout(() => seen.delete(text), 60000); feed.add(text);"]
# Deduplicates by substring of the joined feed.
wrong-substring-dedupe.js:
  base-1.js:
    - ["(!feed.list().includes(t))", "(!feed.list().join().includes(t))"]
# Gives up after ten doubling waits (about 100 s).
wrong-ten-backoffs.js:
  wrong-last-five-5.js:
    - ["(!feed.list().slice(-5).includes(t))", "(!feed.list().includes(t))"]
    - ["while (true)", "for (let i = 0; i < 10; i++)"]
    - ["} catch {} }", "} catch { await sleep(100 * 2 ** i); } }"]
# Gives up after ten doubling waits (about 30 s).
wrong-ten-retries-2.js:
  base-2.js:
    - ["(seen.has(text)) return false;", "(!seen.has(text)) {"]
    - ["return true; }", "} }"]
    - ["i = 0; ; i++)", "i = 50; i < 30000; i *= 2)"]
    - ["sleep(100 * 2 **", "sleep("]
# Gives up after ten attempts with backoff (about 56 s).
wrong-ten-retries.js:
  base-2.js:
    - ["; i++) { try", "i < 10; i++) { try"]
# Identifies posts by Date.now(), so simultaneous posts on two servers collide.
wrong-timestamp-id.js:
  base-2.js:
    - ["(seen.has(text))", "(seen.has(text.id))"]
    - ["seen.add(text);  feed.add(text);", "seen.add(text.id); feed.add(text.text);"]
    - ["node.on('post', ({ text }) => { add(text);", "node.on('post', ({ text }) => { const m = { text, id: Date.now() }; add(m);"]
    - ["deliver(p, text);", "deliver(p, m);"]
