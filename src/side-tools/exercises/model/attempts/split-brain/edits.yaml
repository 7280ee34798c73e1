# The store awaits a 5 ms flush between its token check and its write; a stale write that arrives just after a new one passes.
wrong-check-then-await.js:
  base-2.js:
    - ["node.on('write', ({", "node.on('write', async ({"]
    - ["max) return false; max = token;", "(file.list().at(-1)?.token ?? 0)) return false; await sleep(5);"]
# An equal token counts as already written, but a crash can come between fence and write; the worker retries with the same token.
wrong-equal-is-done.js:
  base-3.js:
    - ["if (lease &&", "while (lease) { try { if ("]
    - ["} catch {} await", "break; } catch {} } } catch {} await"]
    - ["file.write({", "if (token === node.disk.get('max')) return true; node.disk.set('max', token); file.write({"]
# Saves the fence first and treats an equal token as already written; a crash before the write loses the text.
wrong-equal-token-is-done.js:
  base-2.js:
    - ["const ok = await", "let ok; while (ok === undefined) ok = await"]
    - ["lease.token });", "lease.token }).catch(() => undefined);"]
    - ["if (token < max) return false; max = token;", "const max = node.disk.get('max') ?? 0; if (token < max) return false; if (token === max) return true; node.disk.set('max', token);"]
wrong-equal-token-means-done.js:
  right-backoff-disk.js:
    - ["const ok = await", "const put = () =>"]
    - ["if (ok) return;", "const ok = await put().catch(put).catch(put); if (ok) return;"]
    - ["node.disk.set('max', token);", "if (token === node.disk.get('max')) return true; node.disk.set('max', token);"]
# Saves the fence after the write.
wrong-fence-after-2.js:
  base-3.js:
    - ["sleep(1200);", "sleep(1200 + Math.random() * 300);"]
    - ["(node.disk.get('max')", "(node.disk.get('f')"]
    - ["return true;", "node.disk.set('f', token); return true;"]
# Saves the highest token after the write, so a crash in between leaves the fence too low.
wrong-fence-after-write-2.js:
  base-2.js:
    - ["max) return false; max = token;", "(node.disk.get('max') ?? 0)) return false;"]
    - ["return true;", "node.disk.set('max', token); return true;"]
wrong-fence-after-write.js:
  right-backoff-disk.js:
    - ["node.disk.set('max', token); file.write({ text, token });", "file.write({ text, token }); node.disk.set('max', token);"]
# Saves the fence after the write.
wrong-fence-after.js:
  base-3.js:
    - ["return true;", "node.disk.set('max', token); return true;"]
# Saves the fence first and takes an equal token as proof that the text was written.
wrong-fence-as-receipt.js:
  base-1.js:
    - ["node.call('store', 'write', {", "retry('store', 'write', {"]
    - ["sleep(1200); } }); node.on('write', ({", "sleep(1200 + Math.random() * 300); } }); async function retry(to, kind, body) { while (true) { try { return await node.call(to, kind, body); } catch {} } } node.on('write', ({"]
    - ["max) return false; max = token;", "(node.disk.get('f') ?? 0)) return false; if (token === node.disk.get('f')) return true; node.disk.set('f', token);"]
# Saves the highest token after the write, so a crash between the two lets a stale write in.
wrong-fence-saved-after-write.js:
  base-3.js:
    - ["while (true)", "for(;;)"]
    - ["sleep(1200);", "sleep(1100+Math.random()*500);"]
    - ["return true;", "node.disk.set('max',token); return true"]
# The worker ignores a rejection.
wrong-ignore-reject-2.js:
  base-3.js:
    - ["if (lease &&", "if (lease) {"]
    - ["})) return; }", "}); return; } }"]
    - ["file.write({", "node.disk.set('max', token); file.write({"]
# The store drops stale writes but acknowledges them.
wrong-ignore-reject.js:
  base-3.js:
    - ["return false;", "return true; node.disk.set('max', token);"]
wrong-ignores-refusal.js:
  right-backoff-disk.js:
    - ["if (ok) return;", "return;"]
# The worker returns even when the store rejected its write.
wrong-ignores-rejection.js:
  base-2.js:
    - ["if (ok) return;", "return;"]
    - ["max) return false; max = token;", "(file.list().at(-1)?.token ?? 0)) return false;"]
# Keeps retrying with the rejected token.
wrong-keep-token.js:
  base-3.js:
    - ["while (true) { try { const lease =", "let lease; while (true) { try { lease ??="]
    - ["file.write({", "node.disk.set('max', token); file.write({"]
# Keeps the fence in memory.
wrong-memory-2.js:
  base-1.js:
    - ["return true; });", "return true; }); let max = 0;"]
# Keeps the fence in memory.
wrong-memory-fence-4.js:
  base-1.js:
    - ["node.on('save', async", "let max = 0; node.on('save', async"]
    - ["sleep(1200);", "sleep(300);"]
# Keeps the highest token in memory only.
wrong-memory-fence.js:
  base-2.js:
    - ["node.on('save', async", "let max = 0; node.on('save', async"]
# The fence is in memory.
wrong-memory.js:
  base-1.js:
    - ["node.on('save', async", "let max = 0; node.on('save', async"]
# Keeps one fence per worker.
wrong-per-worker-4.js:
  base-1.js:
    - ["sleep(1200);", "sleep(300);"]
    - ["}) => { if (token < max) return false; max = token;", "}, from) => { if (token < (node.disk.get(from) ?? 0)) return false; node.disk.set(from, token);"]
# Keeps one fence per worker.
wrong-per-worker.js:
  base-1.js:
    - ["}) => { if (token < max) return false; max = token;", "}, from) => { if (token < (node.disk.get(from) ?? 0)) return false; node.disk.set(from, token);"]
wrong-reuses-refused-token.js:
  base-3.js:
    - ["while (true) { try { const lease =", "let lease; for (;;) { try { lease ??="]
    - ["{} await sleep(1200);", "{ lease = null; } await sleep(200);"]
    - ["(node.disk.get('max')", "(file.list().at(-1)?.token"]
wrong-store-raises-token.js:
  solution.js:
    - ["if (token < highest) return false; file.write({ text, token", "file.write({ text, token: Math.max(token, highest)"]
# Compares tokens as strings, so token 9 passes after token 10.
wrong-string-compare-2.js:
  base-2.js:
    - ["(token < max) return false; max = token;", "(String(token) < (node.disk.get('max') ?? '')) return false; node.disk.set('max', String(token));"]
wrong-string-compare.js:
  right-backoff-disk.js:
    - ["if (token < (node.disk.get('max')", "if (String(token) < String(node.disk.get('max')"]
# Compares tokens as strings, so 10 is below 9.
wrong-string-token.js:
  base-1.js:
    - ["(token < max) return false; max = token;", "(String(token) < (node.disk.get('max') ?? '')) return false; node.disk.set('max', String(token));"]
# Finds the largest token with a default sort, which puts 9 after 10.
wrong-string-tokens.js:
  base-3.js:
    - ["sleep(1200);", "sleep(1200 + Math.random() * 300);"]
    - ["(node.disk.get('max')", "(file.list().map((w) => w.token).sort().at(-1)"]
wrong-ten-attempts.js:
  right-backoff-disk.js:
    - ["(let wait = 100;", "(let wait = 100, n = 0; n++ < 10"]
wrong-token-in-memory.js:
  solution.js:
    - ["node.on('write', ({", "let highest = 0; node.on('write', ({"]
    - ["const highest = file.list().at(-1)?.token ?? 0; if (token < highest) return false;", "if (token < highest) return false; highest = token;"]
# Compares tokens as strings, so token 9 counts as newer than token 10.
wrong-tokens-as-strings.js:
  base-1.js:
    - ["while (true)", "for(;;)"]
    - ["sleep(1200);", "sleep(1100+Math.random()*500);"]
    - ["(token < max) return false; max = token;", "(String(token)<(node.disk.get('max')??'')) return false; node.disk.set('max',String(token));"]
    - ["return true;", "return true"]
# Writes before saving the fence.
wrong-write-then-fence.js:
  base-3.js:
    - ["sleep(1200);", "sleep(300);"]
    - ["return true;", "node.disk.set('max', token); return true;"]
