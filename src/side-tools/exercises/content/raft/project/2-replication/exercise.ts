import { type Exercise, NETWORK_FAULTS } from '../../../../model/author';
import { STORE_CLUSTER, WRITE_ONCE_CALLS } from '../cluster';
import { LOG_COMPARISON, REPLICATION_LIVENESS, REPLICATION_SAFETY } from '../properties';
import { LATE_HEARTBEAT_SCHEDULES, REPLICATION_SCHEDULES } from '../schedules';

export default {
  title: 'Replicate a log',
  summary: 'Copy the clients’ commands to every server, and apply them in the same order.',
  task: [
    'Two clients now send `request` messages, and the leader must copy each command to a majority before it answers. Every server applies the committed commands to its key-value store in log order, and reports each with `applied.add({ index, client, seq })`.',
    "A request is `{ client, seq, op, key, value }`, where `seq` numbers that client’s calls from 1. `put` sets a key to a string, `append` adds to the end of it, and `get` reads it. A key that was never written holds `''`. Answer with `{ ok: true, value }`; only a `get` needs the `value`. To answer later, return a promise.",
    'A server that doesn’t lead returns `{ ok: false, leader }`, with the leader’s id or `null`. After that refusal, or after 400 ms without an answer, the client sends the same request to another server. You may therefore leave a request unanswered. For now each key is written once, with `put`, so a retry that is applied twice does no harm.',
    'The leader adds each command to its log with the current term, also a `get`. It sends each follower the entries that the follower lacks, with the index and term of the entry before them. The follower refuses if it doesn’t have that entry, and the leader then tries from an earlier index. Otherwise the follower adds the entries, and deletes its own only from the first one that conflicts.',
    'An entry of the leader’s own term is committed once a majority has it, and so are all entries before it. Heartbeats tell the followers how far the log is committed. A server votes only for a candidate whose log is at least as up to date as its own: the later last term wins, and with equal last terms, the longer log.',
    'Report every committed command, also one that is in the log twice. If you add entries without a command, such as no-ops, don’t report them: gaps in `index` are fine. Keep the whole log, without snapshots.',
  ],
  ...STORE_CLUSTER,
  ...WRITE_ONCE_CALLS,
  faults: [...NETWORK_FAULTS, 'pause'],
  schedules: [...LATE_HEARTBEAT_SCHEDULES, ...REPLICATION_SCHEDULES],
  searches: [
    { kind: 'authored' },
    { kind: 'leaders', count: 300 },
    { kind: 'elections', count: 100 },
    { kind: 'single-faults' },
  ],
  comparison: LOG_COMPARISON,
  safety: REPLICATION_SAFETY,
  liveness: REPLICATION_LIVENESS,
  hints: [
    'Get it working without faults first: add the command to the log, send it with the next heartbeat or at once, count the copies, apply it, and answer. A placeholder entry at index 0 saves many special cases.',
    'The leader keeps two numbers per follower, and resets both when it wins: `nextIndex`, the next entry to send, and `matchIndex`, the last entry that the follower is known to have. Let the follower’s reply say up to which index its log matches, and ignore replies from another term.',
    'Messages overtake each other. An old message with fewer entries must not shorten a follower’s log, and a follower may commit only up to the last entry that this message has confirmed.',
    'Commit by counting copies only if `log[index].term === term`. Keep each waiting request by `client` and `seq`, not by index, because another leader may put another command at that index.',
  ],
  explanation: [
    'A follower accepts entries only if it has the entry before them, so two logs that agree on one entry agree on everything before it. A committed entry is on a majority, and a leader needs votes from a majority whose logs are no newer than its own. Every later leader therefore has every committed entry.',
    'That argument has one gap, shown in Figure 8 of the Raft paper. An entry of an older term can be on a majority and still lose to a log that ends in a later term. The leader therefore counts copies only for entries of its own term, and the older ones are committed along with them.',
    'A leader that is cut off doesn’t know that it has been replaced, so its store may be stale. Sending a `get` through the log solves that: the entry commits only if the server still leads.',
  ],
} satisfies Exercise;
