# Ignores repeats, but commits before it pays.
wrong-commit-first.js:
  right-idempotent-database.js:
    - ["for (const refund of batch) { await call('database', 'pay', refund); }", ""]
    - ["} }); node.on('pay',", "for (const refund of batch) await call('database', 'pay', refund); } }); node.on('pay',"]
# Ignores repeats, but remembers them only in memory.
wrong-seen-in-memory.js:
  right-idempotent-database.js:
    - ["node.on('pay', (refund)", "const seen = new Set(); node.on('pay', (refund)"]
    - ["(!payments.list().some(({ offset }) => offset ===", "(!seen.has("]
    - ["payments.record(refund); });", "payments.record(refund); seen.add(refund.offset); });"]
# Checks the offset, but saves it in a second write.
# On the consumers.
# On the database.
wrong-two-writes.js:
  solution.js:
    - ["node.transaction(() => {", ""]
    - ["}); } return", "} return"]
