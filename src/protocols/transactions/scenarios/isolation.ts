/** A lost update. Ann and Ben each sell a pizza, and add it to the same counter in overlapping transactions. */

import {
  bothWays,
  choice,
  constantLatency,
  defineScenario,
  link,
  loss,
  ms,
  param,
  range,
  second,
  slider,
  startOf,
} from '#/engine/scenario/builders';

export default defineScenario({
  protocol: 'transactions',
  name: 'isolation',
  title: 'Two sales, one counter',
  summary:
    'Ann and Ben each sell a pizza. Each runs a transaction that reads the counter, writes it back one higher, and commits. Ben starts 60 ms after Ann. Messages take 50 ms.',
  seed: 1,
  scene: 'transactions',
  playbackUsPerSecond: 80 * ms,
  tryStartUs: 90 * ms,
  nodes: [
    { id: 'ann', role: 'client', label: 'Ann' },
    { id: 'database', role: 'database', label: 'Database' },
    { id: 'ben', role: 'client', label: 'Ben' },
  ],
  links: [
    link('ann', 'database', constantLatency(50 * ms)),
    link('ben', 'database', constantLatency(50 * ms)),
  ],
  workload: [
    { id: 'ann-runs', at: 100 * ms, node: 'ann', op: { f: 'run' } },
    { id: 'ben-runs', at: 160 * ms, node: 'ben', op: { f: 'run' } },
  ],
  stop: { atUs: 14 * second },
  // Ann holds the lock, and hasn't sent her COMMIT yet.
  faultDefaults: { atUs: 280 * ms, downtimeUs: second, delayUs: 300 * ms },
  primaryKnobs: ['ben-starts', 'level', 'fix'],
  knobs: [
    choice('level', 'Isolation level', param('level'), {
      options: {
        'read committed': 'Read Committed',
        'repeatable read': 'Repeatable Read',
        serializable: 'Serializable',
      },
      help: 'As in PostgreSQL, whose default is Read Committed.',
      default: 'read committed',
    }),
    choice('fix', 'Fix in the code', param('fix'), {
      options: {
        none: 'none',
        atomic: 'atomic update',
        version: 'version column',
        'lock own': 'lock own row',
        'lock all': 'lock all rows',
      },
      help: 'An atomic update decides inside the UPDATE. The locks are taken by SELECT … FOR UPDATE.',
      default: 'none',
    }),
    choice('job', 'Ann and Ben', param('job'), {
      options: { sell: 'sell a pizza', 'sign off': 'go home' },
      help: 'A cook may go home only if both are on duty, because one must stay in the kitchen.',
      default: 'sell',
    }),
    slider('lost', 'Messages lost', loss(bothWays('database', 'ann', 'ben')), range(0, 50, 10, '%'), {
      help: 'A client that gets no answer for 3 s gives up its transaction.',
      default: 0,
    }),
    choice('retry', 'Retry', param('retry'), {
      options: { never: 'never', 'if rolled back': 'if rolled back', always: 'after any error' },
      help: 'When a client runs its whole transaction again. It tries at most three times.',
      default: 'if rolled back',
    }),
    slider('ben-starts', 'Ben starts at', startOf('ben-runs'), range(110, 510, 50, 'ms'), {
      help: 'Ann starts at 100 ms, and her transaction commits at 350 ms.',
      default: 160,
    }),
  ],
  actions: [],
  checks: [
    { property: 'no update is lost', only: { param: 'level', is: 'serializable' } },
    { property: 'a cook stays on duty', only: { param: 'level', is: 'serializable' } },
    { property: 'no sale commits twice', only: { param: 'retry', is: 'if rolled back' } },
    'commits are durable',
  ],
});
