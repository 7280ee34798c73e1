import { CRASHES, type Exercise, NETWORK_FAULTS } from '../../../../model/author';
import { SHARED_KEY_CALLS, STORE_CLUSTER } from '../cluster';
import { LOG_COMPARISON, REPLICATION_LIVENESS, RETRY_SAFETY } from '../properties';
import { LATE_HEARTBEAT_SCHEDULES, RETRY_SCHEDULES } from '../schedules';

export default {
  title: 'Apply each retry once',
  summary: 'Recognize a command that a client has sent twice, even across leaders and restarts.',
  task: [
    'The clients now `put` and `append` to the same key again and again, so a retry that is applied twice corrupts the value. Make every call take effect exactly once, however often it is sent and whichever servers get it.',
    "`append` adds its `value` to the end of the key’s string, which starts as `''`. A client has one call open at a time, and numbers its calls 1, 2, 3 in `seq`. A retry has the same `client` and `seq`. A copy of an old request can still arrive after the client has moved on.",
    'A retry still needs an answer, because the first answer may have been lost. A command may be in the log twice. Report both entries with `applied.add`, but change the store only once.',
    'Reads still go through the log, and all faults and rules of the earlier stages remain.',
  ],
  ...STORE_CLUSTER,
  ...SHARED_KEY_CALLS,
  faults: [...NETWORK_FAULTS, ...CRASHES, 'pause'],
  schedules: [...LATE_HEARTBEAT_SCHEDULES, ...RETRY_SCHEDULES],
  searches: [
    { kind: 'authored' },
    { kind: 'leaders', count: 300 },
    { kind: 'elections', count: 500 },
    { kind: 'single-faults' },
  ],
  comparison: LOG_COMPARISON,
  safety: RETRY_SAFETY,
  liveness: REPLICATION_LIVENESS,
  hints: [
    'A client that gets no answer can’t tell whether its request or the answer was lost. Which server sees the retry, and what does that server know about the first try?',
    'A check when the request arrives isn’t enough: the first copy may be in the log but not yet applied. Check when you apply an entry, on every server.',
    'Keep `sessions[client] = { seq, value }` beside the store. Execute a command only if its `seq` is higher than the session’s, and otherwise answer with the saved `value`.',
  ],
  explanation: [
    'The table of sessions is part of the replicated state. Every server builds it from the same log, so every server skips the same copies, and a new leader or a restarted server knows what the old leader knew. It needs no write of its own.',
    'One `seq` per client is enough, because a client has only one call open. The comparison is “higher than”, not “different from”, because a late copy of an old request can enter the log after a newer one.',
  ],
} satisfies Exercise;
