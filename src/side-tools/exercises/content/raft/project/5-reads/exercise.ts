import { CRASHES, type Exercise, NETWORK_FAULTS, schedule } from '../../../../model/author';
import { READ_ONLY_STRETCH, SHARED_KEY_CALLS, STORE_CLUSTER } from '../cluster';
import { LOG_COMPARISON, READ_LIVENESS, READ_SAFETY } from '../properties';
import { LATE_HEARTBEAT_SCHEDULES, READ_SCHEDULES } from '../schedules';

export default {
  title: 'Read without the log',
  summary: 'Answer reads without a log entry, and still never return stale data.',
  task: [
    'Answer each `get` without adding a log entry or changing a disk. Reads must stay linearizable: a `get` sees every write that finished before it began, even if it reaches a leader that has been replaced.',
    'Raft’s method is called ReadIndex. The leader notes its commit index, and checks that a majority still accepts it as the leader, with messages that it sends after the read arrived. It answers once it has applied its log up to the noted index.',
    'A new leader has every committed entry, but doesn’t yet know which of its entries are committed. It therefore starts its term with a no-op, an entry without a command, and answers no read until that entry is committed. Don’t report a no-op with `applied.add`: gaps in `index` are fine.',
    'Clocks run at the right speed here, so a lease is allowed instead, if it ends before another server can win an election. Servers pause and restart, so that is harder to get right. All faults and rules of the earlier stages remain.',
  ],
  ...STORE_CLUSTER,
  ...SHARED_KEY_CALLS,
  faults: [...NETWORK_FAULTS, ...CRASHES, 'pause'],
  schedules: [
    ...LATE_HEARTBEAT_SCHEDULES,
    { ...schedule('a series of reads, and no faults'), calls: READ_ONLY_STRETCH },
    ...READ_SCHEDULES,
  ],
  searches: [
    { kind: 'authored' },
    { kind: 'leaders', count: 300 },
    { kind: 'elections', count: 500 },
    { kind: 'single-faults' },
  ],
  comparison: LOG_COMPARISON,
  safety: READ_SAFETY,
  liveness: READ_LIVENESS,
  hints: [
    'A leader’s store can be stale in two ways. Think of a leader that is cut off, and of a leader that won a moment ago.',
    'A reply that was already on its way when the read arrived proves nothing, because another leader may have been elected since it was sent.',
    'Keep a counter `round`, add 1 for each read, and send it with every `append`. Followers send it back. A read is confirmed once a majority, including the leader, has reached its round in this term.',
    'When you win, add `{ term }` to the log, and skip such entries when you apply. Answer confirmed reads only while `log[commitIndex].term === term`.',
  ],
  explanation: [
    'If a majority still accepts the leader’s term after the read arrived, no later leader can have committed a write before the read began. Once the no-op is committed, the leader has also applied everything that earlier leaders committed. Its store then holds every write that the read must see.',
    'A read still costs one round trip to a majority, but no disk write, and many reads can share one round. A lease saves the round trip too, but is safe only if the clocks’ speeds differ by a known amount at most. etcd uses ReadIndex by default.',
  ],
} satisfies Exercise;
