import { fiveServers } from '#/catalogue/raft/systems/five-servers';
import { adapt, crash, cut, drop, message, ms, type ScriptItem, type World } from '#/course/author';

export default adapt(fiveServers, {
  name: 'one-log',
  title: 'Five servers, one log',
  summary:
    'Five servers keep one value, which is 0 at first. They elect a leader. The leader writes each request to its log, sends it to the others, and answers when three of the five have stored it. Alice writes “red”, and later Bob reads the value. Each message takes 10 ms.',
  front: ['loss', 'latency', 'election-min'],
  hint: 'Click a server to crash it',
  until: { type: 'completed', op: 'bob-reads' },
  opening: { atUs: 100 * ms },
  checks: ['election safety', 'log matching'],
  observe: 'leaders',
});

const answered = { type: 'completed', op: 'alice-writes-red' } as const;

/** What S1 sends to these is lost from just before Alice writes. */
const miss = (...servers: string[]): ScriptItem => ({
  at: 395 * ms,
  command: cut(servers.map((to) => ({ from: 'S1', to }))),
});
const dies: ScriptItem = { when: answered, command: crash('S1') };

export const calm: World = {};
export const leaderCrashes: World = { script: [dies] };
/** S4 and S5 miss the write. S1 crashes as soon as Alice has her answer. */
export const threeHaveIt: World = { script: [miss('S4', 'S5'), dies] };
export const anyLogWins: World = { ...threeHaveIt, params: { mutant: 'votes-for-any-log' } };
export const threeDown: World = {
  script: [miss('S4', 'S5'), dies, ...['S2', 'S3'].map((id) => ({ when: answered, command: crash(id) }))],
};

/** S2 misses the write too, so that it is never committed. S1 crashes at the same moment. */
export const twoHaveIt: World = { script: [miss('S2', 'S4', 'S5'), { at: 440 * ms, command: crash('S1') }] };

/** As somebody does it by hand: three of the four messages that carry “red” are dragged off their links. */
const drag = ['S2', 'S4', 'S5'].map(
  (to): ScriptItem => ({ at: 412 * ms, command: drop(message('S1', to, 'AppendEntries', 6)) }),
);
export const caughtInTime: World = { script: [...drag, { at: 413 * ms, command: crash('S1') }] };
export const sentAgain: World = { script: drag };

export const sameTimeouts: World = { knobs: { 'election-min': 300 } };
