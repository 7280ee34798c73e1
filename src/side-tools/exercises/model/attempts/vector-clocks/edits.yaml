# Merges vectors by overwriting instead of taking the maximum.
wrong-assign-merge-2.js:
  base-5.js:
    - ["Math.max(c[k] ?? 0, x.c[k]);", "x.c[k];"]
# Merges sibling clocks by overwriting nonzero entries rather than taking the maximum.
wrong-assign-merge.js:
  base-2.js:
    - ["Math.max(vc[i], o.vc[i]);", "o.vc[i] || vc[i];"]
# Gives up delivery after 30 attempts.
wrong-bounded-retry.js:
  base-3.js:
    - ["while (true)", "for (let i = 0; i < 30; i++)"]
# Stops retrying a version once it has left the screen, and gives up after 40 attempts.
wrong-cancel-retry.js:
  base-2.js:
    - ["while (true)", "for (let i = 0; i < 40 && vs.includes(body); i++)"]
wrong-compares-sums.js:
  solution.js:
    - ["hasSeen = (x, y) => ids.every((id) => x.clock[id] >= y.clock[id]);", "sum = ({ clock }) => clock.a + clock.b + clock.c; const hasSeen = (x, y) => x.text === y.text || sum(x) > sum(y);"]
    - ["v.clock[id]), );", "v.clock[id]));"]
# Compares a new version only with the first sibling.
wrong-first-sibling-2.js:
  base-1.js:
    - ["(versions.some((o)", "(versions.slice(0, 1).some((o)"]
# Checks staleness against the first sibling only.
wrong-first-sibling.js:
  base-3.js:
    - ["(shown.some(s", "(shown.slice(0, 1).some(s"]
wrong-keeps-two-siblings.js:
  right-gossip.js:
    - ["vs=[...vs.filter(x=>!covers(v.c,x.c)),v];", "vs=[...vs.filter(x=>!covers(v.c,x.c)),v].slice(-2);"]
# Merges clocks by overwriting instead of taking the maximum.
wrong-merge-overwrite-2.js:
  base-1.js:
    - ["Math.max(clock[k] ?? 0, v.vc[k]);", "v.vc[k];"]
# Merges clocks by overwriting, not by maximum.
wrong-merge-overwrite.js:
  base-4.js:
    - ["Math.max(clock[k] ?? 0, x.clock[k]);", "x.clock[k];"]
wrong-merges-first-only.js:
  right-gossip.js:
    - ["vs)for(const", "vs.slice(0,1))for(const"]
# Compares only the entries that both vectors have.
wrong-missing-key-2.js:
  base-1.js:
    - ["a[k] <= (b[k] ?? 0));", "!(a[k] > b[k]));"]
# Treats a missing clock entry as not smaller.
wrong-missing-key.js:
  base-3.js:
    - ["a[k] <= (b[k] ?? 0));", "!(a[k] > b[k]));"]
wrong-overwrites-clock.js:
  solution.js:
    - ["Math.max( 0, ...versions.map((v) => v.clock[id]), );", "versions.at(-1)?.clock[id] ?? 0;"]
# Removes only the first replaced sibling.
wrong-remove-one.js:
  base-4.js:
    - ["vs = [...vs.filter((x) => !", "const i = vs.findIndex((x) =>"]
    - ["v.clock)), v];", "v.clock)); if (v.clock[node.id] && vs.every((x) => leq(x.clock, v.clock))) vs = [v]; else if (i >= 0) vs[i] = v; else vs.push(v);"]
# Splices while iterating, skipping the second replaced sibling.
wrong-splice-in-loop.js:
  base-3.js:
    - ["= [...shown.filter(s => !leq(s.clock, v.clock))", ".forEach((s, i) => { if (leq(s.clock, v.clock))"]
    - ["v.clock)) , v];", "v.clock)) shown.splice(i, 1); }); shown.push(v);"]
# Compares counters as strings, so 9 beats 10.
wrong-string-clock.js:
  base-4.js:
    - ["Object.keys(a).every((k) => a[k] <=", "Object.keys(a).every((k) => String(a[k]) <= String"]
# Compares counters as strings, which fails from the tenth edit of a phone.
wrong-string-compare-2.js:
  base-5.js:
    - ["Object.keys(a).every((k) => a[k] <=", "Object.keys(a).every((k) => String(a[k]) <= String"]
# Compares counters as strings, which breaks at ten edits.
wrong-string-compare.js:
  base-2.js:
    - ["x[i] >= y[i]);", "String(x[i]) >= String(y[i]));"]
# Compares counters as strings, so 10 is less than 9.
wrong-string-counters.js:
  base-1.js:
    - ["Object.keys(a).every((k) => a[k] <=", "Object.keys(a).every((k) => String(a[k]) <= String"]
wrong-sum-compare.js:
  right-gossip.js:
    - ["covers=(a,b)=>Object.keys(b).every(k=>(a[k]??0)>=b[k]);", "covers=(a,b)=>Object.values(a).reduce((x,y)=>x+y)>Object.values(b).reduce((x,y)=>x+y);"]
# Shares the live clock object with the version, so later merges change it.
wrong-tick-on-receive-shared.js:
  base-1.js:
    - ["receive(v); for", "clock = v.vc; receive(v); for"]
# Keeps at most two conflicting versions.
wrong-two-siblings-2.js:
  base-1.js:
    - ["!leq(o.vc, v.vc)), v];", "!leq(o.vc, v.vc)), v].slice(-2);"]
# Keeps at most two conflicting versions.
wrong-two-siblings-3.js:
  base-5.js:
    - ["!le(x.c, v.c)), v];", "!le(x.c, v.c)), v].slice(-2);"]
# Keeps at most two siblings.
wrong-two-siblings.js:
  base-2.js:
    - ["!covers(v.vc, o.vc)), v];", "!covers(v.vc, o.vc)), v].slice(-2);"]
