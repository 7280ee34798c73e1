// Workers take a lock before they write to storage.
// The lock is a lease: it expires after 1 s.
design({
  nodes: ['a', 'b', 'locks', 'storage'],
  reliable: ['locks', 'storage'], // never crash
  calls: [
    ['a', 'work'],
    ['b', 'work'],
    ['a', 'work'],
  ],
  faults: ['crash', 'pause'],
  outputs: { writes: ['storage'] },
  always: {
    'No write from an old holder': ({ outputs }) => {
      const [before, last] = outputs.writes.slice(-2);
      if (last && last.value < before.value)
        fail(
          `Lease ${last.value} wrote after lease ${before.value}.`,
          last,
        );
      return true;
    },
  },
});

// On locks: grants the next lease, or returns null.
let lease = 0;
let expiresAt = 0;
node.on('acquire', () => {
  if (performance.now() < expiresAt) return null;
  expiresAt = performance.now() + 1000;
  return ++lease;
});

// On storage. It trusts every writer. Press Test to
// see why that fails, and then fix it here.
node.on('write', (number) => {
  writes.add(number);
});

// On a and b: waits for the lock, and then writes.
node.on('work', async () => {
  for (;;) {
    const number = await node
      .call('locks', 'acquire')
      .catch(() => null);
    if (number) return node.send('storage', 'write', number);
    await sleep(300);
  }
});
