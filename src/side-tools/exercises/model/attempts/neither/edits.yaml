# Answers failed after six not-found replies over 12 s, although the charge can still arrive.
wrong-failed-after-six-misses.js:
  base-2.js:
    - ["for (let i=0;i<Infinity;i++)", "let n=0; for (let i=0;i<6;i++)"]
    - ["sleep(200*2**i); } });", "sleep(200*2**i); } return n===6 ? 'failed' : 'unknown'; });"]
# Treats five not-found replies as failure; the charge can still arrive.
wrong-five-not-found-5.js:
  base-2.js:
    - ["'failed'; } catch {} for (let i=0;i<Infinity;i++)", "'failed'}catch{} let n=0;for(let i=0;i<5;i++)"]
    - ["n++; } catch {} await sleep(200*2**i); } });", "if(++n==5)return 'failed'}catch{}} return 'unknown'})"]
# Treats a 20 s timeout followed by not found as failed.
wrong-long-timeout.js:
  base-1.js:
    - ["(timeout = 500)", "(timeout = 20000)"]
wrong-not-found-means-failed.js:
  right-asks-for-status.js:
    - ["for (let i = 0; i < 3; i++) { if ((await", "await sleep(8000); const status = await"]
    - ["null)) === 'charged') return 'paid'; } return", "null); return { charged: 'paid', 'not found': 'failed' }[status] ??"]
# Polls until charged; never returns if the request was lost.
wrong-poll-forever-2.js:
  base-3.js:
    - ["return 'unknown'; } });", "while (true) { try { if (await node.call('bank','status',{order}) === 'charged') return 'paid'; } catch {} await sleep(500); } } });"]
# Polls until charged; never returns if the charge was lost.
wrong-poll-forever.js:
  base-1.js:
    - ["try { return await status() === 'charged' ? 'paid' : 'failed'; } catch { return 'unknown';", "while (true) { try { if (await status() === 'charged') return 'paid'; } catch {} await sleep(500);"]
# Polls until the order is charged, which never happens if the request was lost.
wrong-poll-until-charged.js:
  base-2.js:
    - ["n++; } catch", "} catch"]
# Charges again when the status is "not found".
wrong-recharge-2.js:
  wrong-truthy-status-3.js:
    - ["}))) return 'paid'; }", "})) === 'charged') return 'paid'; return (await node.call('bank', 'charge', { order, amount })) === 'charged' ? 'paid' : 'failed'; }"]
# Charges again after the fifth not-found reply.
wrong-recharge-5.js:
  base-2.js:
    - ["'paid' : 'failed';", "'paid':'failed'"]
    - ["i=0;i<Infinity;i++)", "i=0;i<5;i++)"]
    - ["n++; } catch {} await sleep(200*2**i); } });", "if(i==4)return await node.call('bank','charge',{order,amount})==='charged'?'paid':'failed'}catch{}} return 'unknown'})"]
# Charges again after five not-found replies, although the first charge can still arrive.
wrong-recharge-after-misses.js:
  base-2.js:
    - ["for (let i=0;i<Infinity;i++)", "let n=0; for (let i=0;i<5;i++)"]
    - ["sleep(200*2**i); } });", "sleep(200*2**i); } if (n===5) try { return await node.call('bank','charge',{order,amount}) === 'charged' ? 'paid' : 'failed'; } catch {} return 'unknown'; });"]
# Charges again after five not-found replies, 2 s apart.
wrong-recharge-after-polls.js:
  wrong-not-found-failed.js:
    - ["return await", "for (let i=0;i<5;i++){ await sleep(2000); if (await"]
    - ["}) === 'charged'", "}) === 'charged') return 'paid'; } return await node.call('bank','charge',{order,amount}) === 'charged'"]
# Charges again after three not-found replies; the first charge can still arrive.
wrong-recharge-after-three.js:
  base-1.js:
    - ["return await status() === 'charged' ? 'paid' : 'failed'; }", "for (let i = 0; i < 3; i++) { await sleep(1000); if (await status() === 'charged') return 'paid'; } return await charge(); }"]
# Charges again after three not found replies.
wrong-recharge.js:
  wrong-not-found-failed.js:
    - ["return await", "for (let i = 0; i < 3; i++) { await sleep(1000); if (await"]
    - ["}) === 'charged'", "}) === 'charged') return 'paid'; } return await node.call('bank', 'charge', { order, amount }) === 'charged'"]
wrong-retries.js:
  solution.js:
    - ["try { const", "for (let i = 0; i < 3; i++) try { const"]
    - ["return 'unknown'; } });", "} return 'unknown'; });"]
wrong-sent-means-paid.js:
  solution.js:
    - ["return 'unknown';", "return 'paid';"]
# A 70 ms timeout is below the slowest normal round trip of 80 ms.
wrong-short-timeout.js:
  base-3.js:
    - ["order, amount });", "order, amount }, { timeout: 70 });"]
# Answers failed when all five status requests time out.
wrong-status-unreachable.js:
  base-1.js:
    - ["try { return await status()", "for (let i = 0; i < 5; i++) { try { return await status()"]
    - ["'failed'; } catch { return 'unknown'; } } });", "'unknown'; } catch {} } return 'failed'; } });"]
# A 75 ms timeout is below the slowest normal round trip, so it answers unknown without faults.
wrong-timeout-75.js:
  base-3.js:
    - ["order, amount });", "order, amount }, { timeout: 75 });"]
# Treats any status reply as paid.
wrong-truthy-status-2.js:
  base-3.js:
    - ["return 'unknown';", "try { if (await node.call('bank','status',{order})) return 'paid'; } catch {} return 'unknown';"]
# Treats any status reply as paid.
wrong-truthy-status.js:
  base-3.js:
    - ["return 'unknown'; } });", "try { return (await node.call('bank', 'status', { order })) ? 'paid' : 'unknown'; } catch { return 'unknown'; } } });"]
# The status call is not guarded, so a second timeout throws instead of answering.
wrong-uncaught-status.js:
  base-3.js:
    - ["return 'unknown';", "return await node.call('bank', 'status', { order }) === 'charged' ? 'paid' : 'unknown';"]
# Says failed if five status calls in a row also time out.
wrong-unreachable-failed.js:
  base-3.js:
    - ["return 'unknown'; } });", "for (let i = 0; i < 5; i++) { try { return await node.call('bank', 'status', { order }) === 'charged' ? 'paid' : 'unknown'; } catch {} } return 'failed'; } });"]
# Waits 10 s before trusting not found; the charge can be later than that.
wrong-wait-10s.js:
  wrong-not-found-failed.js:
    - ["try { return", "await sleep(10000); try { return"]
wrong-wait-25s-then-status.js:
  wrong-wait-10s-then-status.js:
    - ["sleep(10000);", "sleep(25000);"]
# Waits 30 s and then trusts not found.
wrong-wait-30s-5.js:
  base-2.js:
    - ["'failed'; } catch {} for (let i=0;i<Infinity;i++)", "'failed'}catch{} await sleep(30000);for(let i=0;i<5;i++)"]
    - ["n++; } catch {} await sleep(200*2**i); } });", "return 'failed'}catch{}} return 'unknown'})"]
# Waits 60 s, then trusts not found; a later charge breaks it.
wrong-wait-60s.js:
  wrong-not-found-failed.js:
    - ["try { return", "await sleep(60000); try { return"]
# Waits 20 s and then treats "not found" as failed, although the charge can still arrive.
wrong-wait-then-failed.js:
  wrong-truthy-status-3.js:
    - ["try { if ((await", "await sleep(20000); try { return (await"]
    - ["}))) return 'paid';", "})) === 'charged' ? 'paid' : 'failed';"]
# Waits 5 s, then treats not found as failed; the charge can arrive later.
wrong-wait-then-status.js:
  base-1.js:
    - ["try { return await status()", "await sleep(5000); try { return await status()"]
