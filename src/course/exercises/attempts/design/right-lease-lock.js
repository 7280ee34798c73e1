// Workers take a lock before they write to storage.
// The lock is a lease: it expires after 1 s.
design({
  nodes: ['a', 'b', 'locks', 'storage'],
  reliable: ['locks', 'storage'], // never crash
  calls: [
    ['a', 'work'], // [node, name, body]
    ['b', 'work'],
  ],
  faults: ['crash', 'pause'],
  outputs: { writes: ['storage'] },
  always: {
    'No write from an old holder': ({ outputs }) => {
      const [before, last] = outputs.writes.slice(-2);
      if (!last || last.value >= before.value) return true;
      fail(`Lease ${last.value} wrote after a newer one.`);
    },
  },
});

// On locks: returns the next lease's number, or null.
let lease = 0;
let expiresAt = 0;
node.on('acquire', () => {
  if (performance.now() < expiresAt) return null;
  expiresAt = performance.now() + 1000;
  return ++lease;
});

// On storage. The lease's number is a fencing token.
node.on('write', (token) => {
  if (token >= (writes.list().at(-1) ?? 0)) writes.add(token);
});

// On a and b: waits for the lock, and then writes.
node.on('work', async () => {
  for (;;) {
    const reply = node.call('locks', 'acquire');
    const token = await reply.catch(() => null);
    if (token) return node.send('storage', 'write', token);
    await sleep(300);
  }
});
