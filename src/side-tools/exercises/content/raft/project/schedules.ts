/** Fault schedules that the stages of the Raft project share. Any server may lead, so each gets its turn. */

import {
  between,
  CLIENT_TIMEOUT_MS,
  crash,
  cut,
  delay,
  duplicate,
  type Exercise,
  oneWay,
  type PlannedCall,
  pause,
  schedule,
} from '../../../model/author';
import { CLIENTS, getPeers, isolate, SERVERS } from './cluster';

type Schedules = Exercise['schedules'];

/** By now there is a leader, and both clients have found it. */
const FAULT_MS = 1500;
const SERVER_LINKS = SERVERS.flatMap((id) => oneWay([id], getPeers(id)));

export const ELECTION_SCHEDULES: Schedules = [
  ...SERVERS.flatMap((id) => [
    schedule('a server that is cut off forever', cut(isolate(id), FAULT_MS)),
    schedule('a server that is cut off from the start', cut(isolate(id), 0)),
    schedule('a server that is cut off for 2 s', cut(isolate(id), FAULT_MS, FAULT_MS + 2000)),
    schedule('a server that pauses', pause(id, FAULT_MS, FAULT_MS + 2000)),
  ]),
  schedule('messages that arrive twice', duplicate(SERVER_LINKS, 0, 2500)),
  schedule('a partition of all servers for 10 s', cut(SERVER_LINKS, FAULT_MS, FAULT_MS + 10_000)),
];

/**
 * A heartbeat is overtaken by the writes at 1.4 s, which only that follower gets. The leader then stops before it
 * can send them again. These come first in each stage: under other schedules, a follower that cuts its log short
 * refuses the leader again and again, and the limit on messages would hide the lost entries.
 */
export const LATE_HEARTBEAT_SCHEDULES: Schedules = SERVERS.map((leader) => {
  const [follower, other] = getPeers(leader) as [string, string];
  return schedule(
    'a heartbeat that arrives after newer entries, and then a new leader',
    delay(oneWay([leader], [follower]), 200, 1300, 1415),
    cut(between([leader], [other]), 1415, 3000),
    pause(leader, 1525, 3000),
  );
});

/** X writes to a new leader, and Y, which has been idle, then reads from the old one. */
const STALE_READ_CALLS: readonly PlannedCall[] = [
  [800, 'y', 'put', { key: 'k1', value: 'A' }],
  [FAULT_MS + 100, 'x', 'put', { key: 'k2', value: 'B' }],
  [4000, 'y', 'get', { key: 'k2' }],
];

export const REPLICATION_SCHEDULES: Schedules = [
  ...ELECTION_SCHEDULES,
  ...SERVERS.flatMap((id) => [
    schedule('a read at a leader that has been replaced', cut(isolate(id), FAULT_MS)),
    schedule(
      'old replies that reach a replaced leader during a read',
      delay(oneWay(getPeers(id), [id]), 2800, FAULT_MS - 250, 4500),
      cut(oneWay([id], getPeers(id)), FAULT_MS, 4500),
    ),
  ]).map((base) => ({ ...base, calls: STALE_READ_CALLS })),
];

export const RECOVERY_SCHEDULES: Schedules = [
  schedule('a restart of every server', ...SERVERS.map((id) => crash(id, 1750, 1800))),
  schedule(
    'two restarts of every server',
    ...SERVERS.flatMap((id) => [crash(id, 1300, 1350), crash(id, 2100, 2150)]),
  ),
  ...SERVERS.flatMap((id) => [
    schedule('a server that restarts', crash(id, 1750, 2500)),
    schedule('a server that is down forever', crash(id, FAULT_MS)),
  ]),
  ...REPLICATION_SCHEDULES,
];

/** The faults below hit X's `append`. Each client writes again before the last read. */
const RETRY_CALLS: readonly PlannedCall[] = [
  [800, 'x', 'put', { key: 'k', value: 'A' }],
  [FAULT_MS, 'x', 'append', { key: 'k', value: 'B' }],
  [FAULT_MS + 200, 'y', 'append', { key: 'k', value: 'C' }],
  [2600, 'x', 'append', { key: 'k', value: 'D' }],
  [4000, 'y', 'get', { key: 'k' }],
];
const loseAnswers = cut(oneWay(SERVERS, ['x']), FAULT_MS, FAULT_MS + 300);

export const RETRY_SCHEDULES: Schedules = [
  ...[
    schedule('an answer that is lost', loseAnswers),
    schedule('requests that arrive twice', duplicate(oneWay(CLIENTS, SERVERS), 0, 3000)),
    schedule(
      'a request that arrives very late',
      delay(oneWay(['x'], SERVERS), 2000, FAULT_MS - 50, FAULT_MS + 50),
    ),
    schedule(
      'a lost answer and a restart of every server',
      loseAnswers,
      ...SERVERS.map((id) => crash(id, FAULT_MS + 300, FAULT_MS + 350)),
    ),
  ].map((base) => ({ ...base, calls: RETRY_CALLS })),
  ...RECOVERY_SCHEDULES,
];

/** A paused follower resumes at this time. Its election timer is overdue, so it campaigns at once. */
const TAKEOVER_MS = 4000;

/** Returns the other servers, in the order in which a client tries them when it gets no answer. */
const getNextServers = (index: number) =>
  [...SERVERS.slice(index + 1), ...SERVERS.slice(0, index)] as [string, string];

/**
 * The leader is replaced, X writes, and Y reads from the old leader, all within 300 ms. Replies that are only a
 * little late then arrive during the read, before a timeout of `node.call` would discard them.
 */
const QUICK_TAKEOVER_SCHEDULES: Schedules = SERVERS.flatMap((leader, i) => {
  const [successor, voter] = getNextServers(i);
  const calls: readonly PlannedCall[] = [
    [800, 'x', 'put', { key: 'k', value: 'A' }],
    [1100, 'y', 'get', { key: 'k' }],
    [TAKEOVER_MS + 60 - CLIENT_TIMEOUT_MS, 'x', 'put', { key: 'k', value: 'B' }],
    [TAKEOVER_MS + 240, 'y', 'get', { key: 'k' }],
  ];
  return [280, 360].map((lateMs) => ({
    ...schedule(
      'slightly late replies that reach a replaced leader during a read',
      cut(between([leader], [successor]), 2000, TAKEOVER_MS + 1000),
      pause(successor, 2050, TAKEOVER_MS),
      cut(oneWay(['x'], [leader]), 3000, TAKEOVER_MS + 1000),
      delay(oneWay([voter], [leader]), lateMs, TAKEOVER_MS - 100, TAKEOVER_MS + 100),
      cut(oneWay([leader], [voter]), TAKEOVER_MS + 20, TAKEOVER_MS + 1000),
    ),
    calls,
  }));
});

/**
 * `a` leads, serves three reads, restarts and leads again. Its last heartbeats from before the restart arrive
 * only then, and their refusals carry its new term. They must not confirm a read once it has been replaced.
 */
const REELECTION_SCHEDULE: Schedules[number] = {
  ...schedule(
    'heartbeats from before a restart, and then a read at a replaced leader',
    ...getPeers('a').flatMap((id) => [crash(id, 10, 700), crash(id, 2400, 3200)]),
    crash('a', 2400, 2450),
    delay(oneWay(['a'], getPeers('a')), 2400, 2250, 2400),
    delay(oneWay(getPeers('a'), ['a']), 2800, 4950, 8200),
    cut(oneWay(['a'], getPeers('a')), 5200, 8200),
  ),
  calls: [
    [1200, 'x', 'put', { key: 'k', value: 'A' }],
    ...[1500, 1700, 1900].map((ms): PlannedCall => [ms, 'y', 'get', { key: 'k' }]),
    [5300, 'x', 'put', { key: 'k', value: 'B' }],
    [7700, 'y', 'get', { key: 'k' }],
  ],
};

/** X tries the next server `writeMs` after `TAKEOVER_MS`, and Y reads from the old leader at each of `readsMs`. */
const getLeaseCalls = (writeMs: number, readsMs: readonly number[]): readonly PlannedCall[] => [
  [800, 'x', 'put', { key: 'k', value: 'A' }],
  [1100, 'y', 'get', { key: 'k' }],
  [TAKEOVER_MS + writeMs - CLIENT_TIMEOUT_MS, 'x', 'put', { key: 'k', value: 'B' }],
  ...readsMs.map((ms): PlannedCall => [TAKEOVER_MS + ms, 'y', 'get', { key: 'k' }]),
];

/** A lease must end before the others can elect a leader, and voters must wait until it has ended. */
const LEASE_SCHEDULES: Schedules = SERVERS.flatMap((leader, i) => {
  const [successor, voter] = getNextServers(i);
  const endMs = TAKEOVER_MS + 2000;
  const cutWriter = cut(oneWay(['x'], [leader]), 3000, endMs);
  return [
    ...[400, 550, 700].map((ms) => ({
      ...schedule(
        'reads at a leader that has just been replaced',
        cutWriter,
        cut(isolate(leader), TAKEOVER_MS, endMs),
      ),
      calls: getLeaseCalls(ms, [ms + 150, ms + 250, ms + 400]),
    })),
    ...[0, 35, 70].map((ms) => ({
      ...schedule(
        'an election just after a heartbeat, and a read at the old leader',
        cutWriter,
        cut(between([leader], [successor]), 2000, endMs),
        pause(successor, 2050, TAKEOVER_MS + ms),
        cut(between([leader], [voter]), TAKEOVER_MS + ms + 70, endMs),
      ),
      calls: getLeaseCalls(ms + 50, [ms + 190]),
    })),
  ];
});

export const READ_SCHEDULES: Schedules = [
  ...RETRY_SCHEDULES,
  ...QUICK_TAKEOVER_SCHEDULES,
  REELECTION_SCHEDULE,
  ...LEASE_SCHEDULES,
];
