import { type Exercise, NETWORK_FAULTS } from '../../../../model/author';
import { ELECTION_CLUSTER } from '../cluster';
import { ELECTION_LIVENESS, ELECTION_SAFETY, LOG_COMPARISON } from '../properties';
import { ELECTION_SCHEDULES } from '../schedules';

export default {
  title: 'Elect and keep a leader',
  summary: 'Make three servers elect one leader, and replace it when it can’t be reached.',
  task: [
    'Make three servers elect a leader by themselves, and elect another one when the leader can’t be reached. Call `leaders.add({ term })` when a server wins, and never let two servers win the same term.',
    'A term is a number that starts at 0 and only grows. A server that hears from no leader for a random time, such as 300 to 600 ms, starts an election: it adds 1 to its term, votes for itself, and asks the others for their votes. A server gives one vote per term, and two of the three votes win.',
    'The leader sends a heartbeat to the others about every 100 ms, which restarts their election timers. Every message carries its sender’s term. A server that sees a higher term adopts it, forgets its vote, and becomes a follower. A message from a lower term counts for nothing.',
    'There are no users’ calls in this stage: your code starts its own timers. You choose the names and contents of your messages, but leave the name `request` free, because clients use it from stage 2 on.',
  ],
  ...ELECTION_CLUSTER,
  calls: [],
  extraCalls: [],
  faults: [...NETWORK_FAULTS, 'pause'],
  schedules: ELECTION_SCHEDULES,
  searches: [
    { kind: 'authored' },
    { kind: 'elections', count: 300 },
    { kind: 'single-faults' },
    { kind: 'leaders', count: 150 },
  ],
  comparison: LOG_COMPARISON,
  safety: ELECTION_SAFETY,
  liveness: ELECTION_LIVENESS,
  hints: [
    'Each server is a follower, a candidate or the leader. For each message and each timer, write down what each of the three roles does.',
    'Start every handler with the same step: if the message has a higher term, adopt that term, clear `votedFor`, and become a follower. A leader that steps down must stop its heartbeats and start its election timer.',
    'A vote can arrive twice, or long after its election. Put the term into the reply, count it only while you are a candidate in that term, and keep the voters in a `Set`.',
    'Restart the election timer when you start an election, give a vote, or get a heartbeat of the current term. Pick a new random time whenever you do, so that a split vote doesn’t repeat.',
  ],
  explanation: [
    'Any two majorities share a server, and that server votes once per term, so a term has at most one leader. An old leader that is cut off may still believe that it leads, but its term is lower, and the first reply that it gets makes it step down.',
    'Safety doesn’t depend on timing, but progress does. Heartbeats come several times per election timeout, so one lost heartbeat starts no election. The timeouts are random, so one candidate usually asks before the others do.',
  ],
} satisfies Exercise;
