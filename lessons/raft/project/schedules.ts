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
} from '#/course/exercises/author';
import { CLIENTS, getPeers, isolate, SERVERS } from './cluster';

type Schedules = Exercise['schedules'];

/** By now there is a leader, and both clients have found it. */
const FAULT_MS = 1500;
const SERVER_LINKS = SERVERS.flatMap((id) => oneWay([id], getPeers(id)));

export const ELECTION_SCHEDULES: Schedules = [
  ...SERVERS.flatMap((id) => [
    schedule('a server that is cut off for good', cut(isolate(id), FAULT_MS)),
    schedule('a server that is cut off from the start', cut(isolate(id), 0)),
    schedule('a server that is cut off for 2 s', cut(isolate(id), FAULT_MS, FAULT_MS + 2000)),
    schedule('a server that pauses', pause(id, FAULT_MS, FAULT_MS + 2000)),
  ]),
  schedule('messages that arrive twice', duplicate(SERVER_LINKS, 0, 2500)),
  schedule('a partition of all servers for 10 s', cut(SERVER_LINKS, FAULT_MS, FAULT_MS + 10_000)),
];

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
    schedule('a server that is down for good', crash(id, FAULT_MS)),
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

/**
 * The leader is replaced, X writes, and Y reads from the old leader, all within 300 ms. Replies that are only a
 * little late then arrive during the read, before a timeout of `node.call` would discard them.
 */
export const QUICK_TAKEOVER_SCHEDULES: Schedules = SERVERS.flatMap((leader, i) => {
  // A client that gets no answer tries the next server.
  const [successor, voter] = [...SERVERS.slice(i + 1), ...SERVERS.slice(0, i)] as [string, string];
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
