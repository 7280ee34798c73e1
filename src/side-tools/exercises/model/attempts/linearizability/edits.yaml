right-a-reads-locally.js:
  right-abd.js:
    - ["node.on('read',async()=>{", "node.on('read',async()=>{if(node.id==='a')return s.v;"]
# The write-back is not awaited. Safe here: any value on b or c is also on a.
right-async-writeback.js:
  base-1.js:
    - ["await ask('store', c);", "ask('store', c);"]
right-no-writeback-adopt-locally.js:
  right-abd.js:
    - ["await q('put',x);", ""]
right-sequential-peers-2s.js:
  right-abd.js:
    - ["q(k,b){for(let i=0;;i++){try{return await Promise.any(node.peers.map(p=>node.call(p,k,b)))}catch{}} return s}", "q(k,b){for(;;)for(const p of node.peers){try{return await node.call(p,k,b,{timeout:2000})}catch{}}}"]
# A write gives up after 60 tries (30 s) and returns as if it had succeeded.
wrong-60-tries.js:
  base-4.js:
    - ["while (true)", "for (let i = 0; kind === 'get' || i < 60; i++)"]
# Replicas accept older versions.
wrong-blind-put-5.js:
  wrong-store-late-5.js:
    - ["put=x=>{if(x.t>cur.t)cur=x;return", "put=x=>{cur=x;return"]
    - ["x={t:++n,v};await any(\"put\",x);put(x)});", "x={t:++n,v};put(x);await any('put',x)});"]
    - ["x=cur;return", "x=cur;await any('put',x);return"]
# Replicas overwrite without comparing timestamps.
wrong-blind-put.js:
  base-3.js:
    - ["node.on('put', put);", "node.on('put', (x) => { cur = x; });"]
# The store handler ignores versions.
wrong-blind-store-2.js:
  base-2.js:
    - ["=> { adopt(u);", "=> { copy = u;"]
# Store overwrites without comparing versions.
wrong-blind-store.js:
  base-1.js:
    - ["=> { adopt(u);", "=> { copy = u;"]
# Asks only one fixed peer, which may be the one that is cut off.
wrong-fixed-peer.js:
  base-4.js:
    - ["Promise.any(node.peers.map((p)", "Promise.any(node.peers.slice(0, 1).map((p)"]
# Skips the quorum on a read if the local copy changed in the last 100 ms.
wrong-fresh-cache.js:
  base-1.js:
    - ["function adopt(u)", "let at = 0; function adopt(u)"]
    - ["copy.v) copy = u; }", "copy.v) { copy = u; at = Date.now(); } }"]
    - ["const other =", "if (Date.now() - at < 100) return copy.value; const other ="]
wrong-local-after-10-tries.js:
  right-abd.js:
    - ["i=0;;i++){try{return", "i=0;i<10;i++){try{return"]
# Returns the newer of two values, but neither keeps it nor writes it back.
wrong-no-adopt-2.js:
  base-3.js:
    - ["put(await any('get', null)); const x = cur; await any('put', x);", "const r = await any(\"get\", null); const x = r.ts > cur.ts ? r : cur;"]
wrong-no-adopt.js:
  right-abd.js:
    - ["take(r); const x=s; await q('put',x);", "const x=r.t>s.t?r:s;"]
wrong-no-write-back.js:
  solution.js:
    - ["node.show(copy.value);", ""]
    - ["store(await askOnePeer('fetch')); const latest = copy; // Write back, so that no later read can miss it. await askOnePeer('store', latest);", "const other = await askOnePeer('fetch'); const latest = other.version > copy.version ? other : copy;"]
# Reads neither keep nor write back the newest value.
wrong-no-writeback-2.js:
  base-2.js:
    - ["adopt(await ask('get')); const c = copy; await ask('store', c);", "const o = await ask('get'); const c = o.n > copy.n ? o : copy;"]
# The read neither adopts nor writes back the newest copy.
wrong-no-writeback.js:
  base-1.js:
    - ["adopt(other); const c = copy; await ask('store', c);", "const c = other.v > copy.v ? other : copy;"]
# Orders copies by value instead of by version.
wrong-order-by-value.js:
  base-5.js:
    - ["0 }, seq = 0;", "0 }; function adopt(u) { if (u.value > copy.value) copy = u; }"]
    - ["++seq, value", "copy.v + 1, value"]
    - ["const other = await ask('get'); adopt(other);", "if (node.id === 'a') return copy.value; adopt(await ask('get'));"]
wrong-put-unconditional.js:
  right-abd.js:
    - ["node.on('put',x=>{take(x);return", "node.on('put',x=>{s=x;return"]
# Promise.race with a growing timeout but only five attempts, then carries on.
wrong-race.js:
  base-2.js:
    - ["while (true) { try { return await Promise.any(node.peers.map((p)", "for (let i = 0; i < 5; i++) { try { return await Promise.race(node.peers.map((p)"]
    - ["body))); } catch {} }", "body, { timeout: 500 * 2 ** i }))); } catch {} } return copy;"]
wrong-reads-one-replica.js:
  solution.js:
    - ["node.show(copy.value);", ""]
    - ["store(await askOnePeer('fetch'));", ""]
# The read compares with a copy taken before the await and overwrites a newer local copy.
wrong-stale-snapshot.js:
  base-1.js:
    - ["other = await ask('get'); adopt(other);", "mine = copy; const other = await ask('get'); if (other.v > mine.v) copy = other;"]
# Versions are compared as strings, so the tenth write loses to the ninth.
wrong-string-version-2.js:
  base-2.js:
    - ["(u.n > copy.n)", "(`${u.n}:a` > `${copy.n}:a`)"]
# Versions are strings, so 10 sorts before 9.
wrong-string-version.js:
  base-1.js:
    - ["v: 0, value:", "v: '0', value:"]
    - ["++seq, value", "String(++seq), value"]
# Store overwrites a newer copy with an older one.
wrong-unguarded-store.js:
  base-4.js:
    - ["ts: 0, value: 0 }; const adopt = (c) => { if (c.ts > copy.ts) copy = c; };", "v: 0, value: 0 }; function adopt(c) { if (c.v > copy.v) copy = c; }"]
    - ["adopt(c); return true;", "copy = c;"]
    - ["{ ts: copy.ts", "{ v: copy.v"]
# Uses the value as its version, so a smaller number cannot overwrite a larger one.
wrong-value-as-version-2.js:
  base-2.js:
    - ["(u.n > copy.n)", "(u.v > copy.v)"]
# Takes the value as its own version, although a later write can be smaller.
wrong-value-as-version-3.js:
  base-3.js:
    - ["cur.ts + 1, v", "v, v"]
wrong-value-as-version.js:
  right-abd.js:
    - ["v=>{s={t:s.t+1,v};", "v=>{s={t:v,v};"]
# A replica ignores a newer version that has the value it already holds.
wrong-same-value.js:
  solution.js:
    - ["if (update.version > copy.version)", "if (update.value !== copy.value && update.version > copy.version)"]
