import { ms } from '#/author';
import { fiveServers } from '#/protocols/raft/systems/five-servers';
import type { Authored, Scenario } from '#/scenarios';

export default {
  ...fiveServers,
  name: 'one-log',
  title: 'Five servers, one log',
  summary:
    'Five servers keep one value, which is 0 at first. They elect a leader. The leader writes each request to its log, sends it to the others, and answers when three of the five have stored it. Alice writes “red”, and later Bob reads the value. Each message takes 10 ms.',
  front: ['loss', 'latency', 'election-min'],
  press: [],
  hint: 'Click a server to crash it',
  until: { type: 'completed', op: 'bob-reads' },
  opening: { atUs: 100 * ms },
  checks: ['election safety', 'log matching'],
  observe: 'leaders',
} satisfies Authored<Scenario>;

/** Seven servers with the logs of Figure 7 of the paper. */
export const stages = ['raft-figure-7'];
