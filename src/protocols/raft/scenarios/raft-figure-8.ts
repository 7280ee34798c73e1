/**
 * Figure 8 of the Raft paper, starting at (b). S1 replicated its term-2 entry only to S2; S5 wrote a term-3 entry
 * at the same index and is down. S1 is re-elected, copies its old entry to a majority (c) and crashes. S5 is
 * then elected and overwrites it (d). So entries from earlier terms cannot be committed by counting replicas
 * (§5.4.2).
 * In the paper, S2 and S3 hold the entry at (c). Here S3 and S4 receive it, because any contact with S2 would
 * also deliver S1's new no-op.
 */

import { choice, crash, cut, heal, ms, param, restart, second } from '#/engine/scenario/builders';
import { safetyProperties } from '../checks';
import { createDisk, createLinks, partitionLinks } from '../scenario-builders';

const servers = ['S1', 'S2', 'S3', 'S4', 'S5'];

/** Marks the term-2 entry as Alice's pending write. */
const withPendingWrite = (disk: ReturnType<typeof createDisk>) => ({
  ...disk,
  log: disk.log.map((entry) => (entry.term === 2 ? { ...entry, call: 'alice/1' } : entry)),
});

const onLogWrite = (id: string) => ({ type: 'persisted', node: id, key: 'log' }) as const;

/** S3 and S4 acknowledge the old entry. Their links are cut before the next entry arrives. */
const cutsAfterReplication = ['S3', 'S4'].map((id) => ({
  when: onLogWrite(id),
  afterUs: 16 * ms,
  command: cut([{ from: 'S1', to: id }]),
}));

export default {
  protocol: 'raft',
  checks: safetyProperties,
  name: 'raft-figure-8',
  title: 'A majority has it, and it is not committed',
  term: 'Raft’s commit rule',
  summary:
    'Five servers with the logs of Figure 8 (b). S1 leads term 4 and copies an entry of term 2 to a majority; then it crashes, and S5, which has an entry of term 3 in that place, is elected and overwrites it.',
  seed: 1275,
  nodes: [
    { id: 'S1', role: 'server' },
    { id: 'S2', role: 'server' },
    { id: 'S3', role: 'server' },
    { id: 'S4', role: 'server' },
    { id: 'S5', role: 'server' },
    { id: 'alice', role: 'client' },
  ],
  links: createLinks(servers, ['alice']),
  // One entry per message, as in the figure, so S1's no-op reaches no follower.
  params: { electionMinUs: 150_000, electionMaxUs: 400_000, maxEntries: 1 },
  durable: {
    alice: { home: 'S1' },
    S1: withPendingWrite(createDisk(3, '', 1, 2)),
    S2: withPendingWrite(createDisk(3, '', 1, 2)),
    S3: createDisk(3, 'S5', 1),
    S4: createDisk(3, 'S5', 1),
    S5: createDisk(3, 'S5', 1, 3),
  },
  workload: [{ at: 0, node: 'alice', op: { f: 'write', value: '2.2' } }],
  script: [
    { at: 0, command: crash('S5') },
    {
      when: { type: 'persisted', node: 'S1', key: 'leaderships' },
      command: cut(partitionLinks(['S1'], ['S2', 'S5'])),
    },
    ...cutsAfterReplication,
    { when: onLogWrite('S4'), afterUs: 30 * ms, command: crash('S1') },
    { when: { type: 'persisted', node: 'S1', key: 'leaderships' }, command: restart('S5') },
    {
      when: { type: 'persisted', node: 'S5', key: 'leaderships' },
      afterUs: 400 * ms,
      command: heal(partitionLinks(['S1'], ['S2', 'S3', 'S4', 'S5'])),
    },
    {
      when: { type: 'persisted', node: 'S5', key: 'leaderships' },
      afterUs: 400 * ms,
      command: restart('S1'),
    },
  ],
  stop: { atUs: 2 * second },
  scene: 'cluster',
  playbackUsPerSecond: 16_000,
  knobs: [
    choice('mutant', 'An entry is committed', param('mutant'), {
      options: {
        none: 'only together with an entry from the leader’s current term (Raft)',
        'counts-old-terms': 'as soon as a majority has it',
      },
      default: 'none',
    }),
  ],
  actions: [],
} as const;
