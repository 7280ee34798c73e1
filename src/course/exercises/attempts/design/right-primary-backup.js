// Users write on the primary, and read on either node.
// Together, the two must behave like a single copy.
design({
  nodes: ['primary', 'backup'],
  calls: [
    ['primary', 'write', 1],
    ['backup', 'read'],
    ['primary', 'write', 2],
    ['primary', 'read'],
    ['backup', 'read'],
  ],
  faults: ['drop', 'delay', 'duplicate', 'partition'],
  linearizable: 'register',
  initial: 0,
});

let copy = { version: 0, value: 0 };

// Repeats a request until the other node replies.
async function ask(to, kind, body) {
  for (;;) {
    try {
      return await node.call(to, kind, body);
    } catch {
      await sleep(100);
    }
  }
}

// A write returns only when the backup has it too.
node.on('write', async (value) => {
  copy = { version: copy.version + 1, value };
  await ask('backup', 'replicate', copy);
});

// The backup ignores late updates.
node.on('replicate', (update) => {
  if (update.version > copy.version) copy = update;
});

node.on('read', () => copy.value);
