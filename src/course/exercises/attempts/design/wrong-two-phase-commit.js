const BANKS = ['x', 'y'];
const TRANSFERS = [{ id: 1, refusedBy: null }, { id: 2, refusedBy: 'y' }, { id: 3, refusedBy: null }];

design({
  nodes: ['boss', ...BANKS],
  calls: TRANSFERS.map((transfer) => ['boss', 'transfer', transfer]),
  faults: ['crash', 'drop', 'delay', 'duplicate', 'partition'],
  outputs: { prepared: BANKS, decided: BANKS },
  always: {
    'The banks agree': ({ outputs }) =>
      outputs.decided.every((a) => findDecisions(outputs, a.value.id).every((b) => a.value.commit === b.value.commit)),
  },
  eventually: {
    'No bank stays prepared': ({ outputs }) =>
      outputs.prepared.every(({ node, value }) => findDecisions(outputs, value).some((entry) => entry.node === node)),
  },
});

const findDecisions = (outputs, id) => outputs.decided.filter(({ value }) => value.id === id);

const running = new Set();
node.on('transfer', async (transfer) => {
  running.add(transfer.id);
  const votes = await Promise.all(BANKS.map((bank) => node.call(bank, 'prepare', transfer).catch(() => false)));
  const commit = votes.every(Boolean);
  for (const bank of BANKS) node.send(bank, 'decide', { id: transfer.id, commit });
  node.disk.set(transfer.id, commit);
  running.delete(transfer.id);
  return commit;
});
node.on('ask', (id, from) => {
  if (!running.has(id)) node.send(from, 'decide', { id, commit: node.disk.get(id) ?? false });
});

const isDecided = (id) => decided.list().some((entry) => entry.id === id);
node.on('prepare', ({ id, refusedBy }) => {
  if (refusedBy === node.id) return false;
  if (!prepared.list().includes(id)) prepared.add(id);
  return true;
});
node.on('decide', (decision) => {
  if (!isDecided(decision.id)) decided.add(decision);
});
if (node.id !== 'boss')
  setInterval(() => {
    for (const id of prepared.list()) if (!isDecided(id)) node.send('boss', 'ask', id);
  }, 1000);
