import { CRASHES, type Exercise, NETWORK_FAULTS } from '../../../../model/author';
import { STORE_CLUSTER, WRITE_ONCE_CALLS } from '../cluster';
import { LOG_COMPARISON, REPLICATION_LIVENESS, REPLICATION_SAFETY } from '../properties';
import { LATE_HEARTBEAT_SCHEDULES, RECOVERY_SCHEDULES } from '../schedules';

export default {
  title: 'Recover from crashes',
  summary: 'Save what a server has promised, so that a restart breaks no promise.',
  task: [
    'Servers now crash and restart, even between two lines of a handler, and all of them may crash at once. Save what a server must not forget with `node.disk`, so that the rules of stages 1 and 2 still hold.',
    'A restart runs your code again from the top. Variables and timers are gone, and only the disk is left. Each write to the disk is atomic, but a crash can come between two writes, or between a message and the write after it.',
    'A restarted server is a follower with an empty store. It applies its log again from the start as it learns what is committed, and reports those entries with `applied.add` again.',
    'Requests, answers and reports are the same as in stage 2. Each key is still written once.',
  ],
  ...STORE_CLUSTER,
  ...WRITE_ONCE_CALLS,
  faults: [...NETWORK_FAULTS, ...CRASHES, 'pause'],
  schedules: [...LATE_HEARTBEAT_SCHEDULES, ...RECOVERY_SCHEDULES],
  searches: [
    { kind: 'authored' },
    { kind: 'elections', count: 150 },
    { kind: 'leaders', count: 500 },
    { kind: 'single-faults' },
  ],
  comparison: LOG_COMPARISON,
  safety: REPLICATION_SAFETY,
  liveness: REPLICATION_LIVENESS,
  hints: [
    'Which messages are promises? Look at what another server concludes from a vote, and from a reply that accepts entries.',
    'Three things must survive: the term, the vote in that term, and the log. The rest can be learned again from the leader.',
    'Save before you send. A candidate’s vote for itself and a leader’s own copy of an entry count towards a majority, so they must be saved too.',
    "Write `node.disk.set('vote', { term, votedFor })` wherever either changes, and `node.disk.set('log', log)` wherever the log changes. Read both at the top of your code.",
  ],
  explanation: [
    'A vote promises that the server won’t vote for another candidate in that term. An accepting reply promises that the server has the entries. Other servers count these promises towards a majority, so each must be on the disk before its message leaves.',
    'The term and the vote are saved in one write, so a crash can’t separate them. `commitIndex` and the store aren’t saved, because the log and the next heartbeat rebuild them. A real server appends to its log file instead of rewriting it, and takes snapshots to shorten the replay.',
  ],
} satisfies Exercise;
