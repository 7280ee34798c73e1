# The cache
# The web servers
wrong-every-miss-queries.js:
  solution.js:
    - ["let leaseEndsAt = 0;", ""]
    - ["const now = performance.now(); if (lease !== null && now < leaseEndsAt) return {}; lease = ++leaseCount; leaseEndsAt = now + 1000;", "lease ??= ++leaseCount;"]
# A delete stops the running query from being stored, but later reads still share its result.
wrong-joins-old-query.js:
  right-read-through.js:
    - ["node.on('get', ()", "let running = null; let deletes = 0; async function load() { const before = deletes; const price = await ask('database', 'query'); if (deletes === before) entry = price; running = null; return price; } node.on('get', ()"]
    - ["entry ??= ask('database', 'query'); return entry;", "if (entry !== null) return entry; running ??= load(); return running;"]
    - ["}); node.on('read',", "deletes++; }); node.on('read',"]
# The cache
# The web servers
wrong-lease-never-expires.js:
  solution.js:
    - ["let leaseEndsAt = 0;", ""]
    - ["const now = performance.now(); if (lease !== null && now < leaseEndsAt)", "if (lease !== null)"]
    - ["leaseEndsAt = now + 1000;", ""]
# The cache
# The web servers
wrong-lock-without-token.js:
  solution.js:
    - ["(entry.lease === lease) cached = entry.price;", "(lease !== null) cached = entry.price; lease = null;"]
