# Gives up syncing after 30 attempts.
wrong-30-tries.js:
  base-1.js:
    - ["while (true)", "for (let i = 0; i < 30; i++)"]
# Gives up after 30 tries.
wrong-bounded-retry-5.js:
  base-4.js:
    - ["rpc(p,k,b){for(;;){try{return", "rpc(p,k,b){for(let t=0;t<30;t++){try{return"]
# Gives up after 20 attempts.
wrong-bounded-retry.js:
  base-3.js:
    - ["; i++) { try", "i < 20; i++) { try"]
    - ["sleep(50 * 2 ** i);", "sleep(1000);"]
# Tags are node id plus wall clock, which can repeat.
wrong-clock-tag-2.js:
  base-2.js:
    - ["+ ++n, item);", "+ Date.now(), item);"]
# Tags are phone and wall clock, which can repeat after a jump or within one ms.
wrong-clock-tag.js:
  base-1.js:
    - ["adds[node.id + ++n]", "adds[node.id + Date.now()]"]
# Tags additions with the node and its clock, so a clock that jumps back can reuse a tag.
wrong-clock-tags-3.js:
  base-5.js:
    - ["node.on('add',({item})=>{ left=120;", "node.on('add',({item})=>{"]
    - ["adds.set(node.id+':'+n++,item);", "adds.set(node.id+':'+Date.now(),item);"]
wrong-clock-tags.js:
  right-gossip.js:
    - ["adds.set(node.id + ++n, item);", "adds.set(item + Date.now(), item);"]
# Tags lack the node id.
wrong-counter-tag-2.js:
  base-2.js:
    - ["adds.set(node.id +", "adds.set("]
# Tags are item and a local counter, without the phone name.
wrong-counter-tag.js:
  base-1.js:
    - ["adds[node.id", "adds[item"]
# Removes only the first live tag of an item.
wrong-first-tag-2.js:
  wrong-clock-tags-2.js:
    - ["+ Date.now()]", "+ n++]"]
    - ["item) dead.add(t);", "item && !dead.has(t)) { dead.add(t); break; }"]
# Removes only the first live tag.
wrong-first-tag.js:
  base-1.js:
    - [") gone.add(t);", "&& !gone.has(t)) { gone.add(t); break; }"]
# Forgets removed tags 60 s after the removal; a late or cut-off peer brings them back.
wrong-gc.js:
  base-2.js:
    - ["item) dead.add(t);", "item) kill(t);"]
    - ["dead.add(t); show(); });", "kill(t); show(); }); function kill(t) { if (dead.has(t)) return; dead.add(t); setTimeout(() => { dead.delete(t); adds.delete(t); }, 60000); }"]
wrong-gives-up-after-40.js:
  right-op-based.js:
    - ["=> { for (;;)", "=> { for (let i = 0; i < 40; i++)"]
# Stops sending 60 s after the last local edit, so a longer cut loses edits.
wrong-gossip-stops-when-idle.js:
  base-5.js:
    - ["node.on('remove',({item})=>{", "node.on('remove',({item})=>{ left=120;"]
    - ["setInterval(push,500);", "let left=0; setInterval(()=>{ if(left-->0) push() },500);"]
# Skips a sync while one is in flight, and never sends the skipped edit.
wrong-inflight-skip.js:
  base-2.js:
    - ["async function deliver(p) { while (true) { try { return", "const busy = {}; async function deliver(p) { if (busy[p]) return; busy[p] = true; while (true) { try {"]
    - ["} catch {} }", "break; } catch {} } busy[p] = false;"]
# Skips a sync while one is in flight, and never sends the skipped edit.
wrong-inflight.js:
  base-1.js:
    - ["async function deliver(p) { while (true) { try { return", "const busy = {}; async function deliver(p) { if (busy[p]) return; busy[p] = true; while (true) { try {"]
    - ["} catch {} }", "break; } catch {} } busy[p] = false;"]
# Ignores removals of tags not seen yet.
wrong-known-tombstones-5.js:
  base-4.js:
    - ["rx(m){Object.assign(adds,m.a);m.d.forEach(t=>dead.add(t));show()}node.on('m',rx);", "rx(m){Object.assign(adds,m.a);m.d.forEach(t=>t in adds&&dead.add(t));show()}node.on('m',rx);"]
# Removes only one live tag of the item.
wrong-remove-first-tag.js:
  base-6.js:
    - [") dead.add(t);", "&& !dead.has(t)) { dead.add(t); break; }"]
# Removes only the first live tag.
wrong-remove-first.js:
  base-2.js:
    - ["item) dead.add(t);", "item && !dead.has(t)) { dead.add(t); break; }"]
wrong-remove-only-known-tags.js:
  right-op-based.js:
    - ["t of op.tags)", "t of op.tags) if (adds.has(t))"]
# Makes no new tag if this phone already has a live addition of the item, so a concurrent removal wins.
wrong-skip-own-live-add.js:
  base-5.js:
    - ["left=120; adds.set(node.id+':'+n++,item);", "if(![...adds].some(([t,i])=>i===item&&t.startsWith(node.id+':')&&!gone.has(t))) adds.set(node.id+':'+n++,item);"]
# Adding an item that is on the list makes no new tag.
wrong-skip-present-2.js:
  wrong-clock-tags-2.js:
    - ["adds[node.id + Date.now()]", "if (Object.keys(adds).some((t) => adds[t] === item && !dead.has(t))) return; adds[node.id + n++]"]
# Adding an item that is already shown makes no new tag.
wrong-skip-present.js:
  base-1.js:
    - ["adds[node.id", "if (Object.keys(adds).some((t) => adds[t] === item && !gone.has(t))) return; adds[node.id"]
# Skips adding an item that is already visible.
wrong-skip-readd-2.js:
  base-2.js:
    - ["adds.set(node.id", "if ([...adds].some(([t, i]) => i === item && !dead.has(t))) return; adds.set(node.id"]
# Skips add when the item is already shown.
wrong-skip-readd-5.js:
  base-4.js:
    - ["node.on('add',({item})=>{go({a:{[node.id+n++]:item},d:[]})});", "node.on('add',({item})=>{if(Object.keys(adds).some(t=>adds[t]===item&&!dead.has(t)))return;go({a:{[node.id+n++]:item},d:[]})});"]
wrong-skip-readd.js:
  right-gossip.js:
    - ["adds.set(node.id", "if (![...adds].some(([t, i]) => i === item && !dead.has(t))) adds.set(node.id"]
# Tags are item plus counter, without the phone.
wrong-tag-no-node-4.js:
  base-3.js:
    - ["tag: node.id", "tag: item"]
# Tags additions with item and a local counter but not the phone, so concurrent additions collide.
wrong-tag-no-node.js:
  base-6.js:
    - ["adds[node.id", "adds[item"]
# Finds tags by item prefix, so removing tea also removes teabags.
wrong-tag-prefix.js:
  base-3.js:
    - ["{ emit({ tag:", "{ emit({ tag: item +"]
    - ["adds[t] === item)", "t.startsWith(item))"]
# Tags are phone id plus wall clock; they collide within a millisecond.
wrong-time-tag.js:
  base-3.js:
    - ["node.id + n++, item", "node.id + Date.now(), item"]
# Tags use the wall clock, which can jump back.
wrong-time-tags-5.js:
  base-4.js:
    - ["node.on('add',({item})=>{go({a:{[node.id+n++]:item},d:[]})});", "node.on('add',({item})=>{go({a:{[Date.now()]:item},d:[]})});"]
# Tags additions with phone and clock time, which repeats when the clock jumps back.
wrong-timestamp-tag.js:
  base-6.js:
    - ["+ ':' + ++n]", "+ ':' + Date.now()]"]
# Ignores a removal that overtakes its addition.
wrong-tombstone-known-only.js:
  base-3.js:
    - ["t of op.tags)", "t of op.tags) if (t in adds)"]
# Forgets tombstones after 60 s, so an add delivered after a long cut brings the item back.
wrong-tombstone-ttl.js:
  wrong-tombstone-if-known.js:
    - ["if (live.delete(t)) dead.add(t);", "{ dead.add(t); live.delete(t); setTimeout(() => dead.delete(t), 60000); }"]
