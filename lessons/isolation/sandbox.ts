import { defineSandbox, ms, not, now, run, say } from '#/course/author';
import { areBothSold, hasWaited, isUpdateLost, lostUpdate } from './conditions';
import { withAnnsDelay } from './scenario';
import timeline from './timeline';

const areBothTold = run.hasFacts({ areAllAnswered: true });
const hasRetried = run.has({ type: 'timer fired', name: 'backoff' });
const waitsForRollback = [
  hasWaited,
  run.inOrder({ type: 'timer fired', node: 'database' }, { type: 'sent', kind: 'updated', to: 'ben' }),
];
const outlastsAnn = [
  ...waitsForRollback,
  run.has({ type: 'crashed', node: 'ann' }),
  run.endsWith('ben-runs', 'ok'),
  run.counts('sold', 1),
];

export default defineSandbox({
  replays: 'miss-a-sale',
  attack: ['slider 100'],
  rules: 'Try to make two sales count as one now.',
  healthy: 'Ann adds 1, and then Ben adds 1. The counter says 2.',
  scenario: withAnnsDelay,
  variant: { knobs: { 'ben-starts': 410, level: 'serializable', fix: 'atomic' } },
  slider: 'latency',
  timeline: { ...timeline, untilUs: 1050 * ms },
  switches: [
    { id: 'atomic', label: 'Atomic update', off: { knobs: { fix: 'none' } } },
    { id: 'serializable', label: 'Serializable', off: { knobs: { level: 'read committed' } } },
  ],
  outcomes: [
    lostUpdate,
    { when: [not(areBothSold)], text: '{sold} sold, {counter} counted', status: 'degraded' },
    { when: [not(areBothTold)], text: '2 counted, but not confirmed', status: 'degraded' },
    { when: [hasRetried], text: '2 counted, after a retry', status: 'degraded' },
    { when: [areBothSold], text: '2 sold, 2 counted', status: 'ok' },
  ],
  reasons: [
    say(
      'Both read 0, and both wrote “set to 1”. Read Committed allows that, so there was no error to retry.',
      isUpdateLost,
    ),
    say(
      'A lock outlives its client. Ben had to wait until the database rolled Ann’s idle transaction back.',
      ...outlastsAnn,
    ),
    say(
      'A COMMIT worked, but its sender never learned that. A retry would count that sale twice.',
      areBothSold,
      not(areBothTold),
    ),
    say(
      'The sales overlapped, so the database aborted one. Its retry started again from the read.',
      areBothSold,
      run.has({ type: 'delivered', kind: 'error', contains: '40001' }),
    ),
    say(
      'A try was interrupted before its COMMIT, so it had changed nothing, and was safe to repeat.',
      areBothSold,
      hasRetried,
    ),
    say(
      'Each UPDATE added 1 to the newest value, so it didn’t matter what Ann and Ben had read.',
      areBothSold,
      now.params({ fix: 'atomic' }),
    ),
    say('The second sale read the counter after the first had committed.', areBothSold),
    say(
      'A transaction that doesn’t commit changes nothing. So a sale can fail, but the counter stays right.',
    ),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Make Ben wait for Ann’s lock after she has crashed.',
      when: outlastsAnn,
      hint: 'Her write locks the row, and her commit frees it. Let her crash begin between the two.',
      solution: ['crash ann from 280ms'],
    },
    {
      id: 'sandbox-2',
      text: 'Get both sales counted, but leave Ann unsure about hers.',
      when: [run.counts('counter', 2), run.endsWith('ann-runs', 'unknown')],
      hint: 'No isolation level helps with the very last message of a transaction.',
      solution: ['drop committed 1 database>ann'],
    },
  ],
});
