import { anyOf, defineSandbox, disturbed, keyMoment, not, now, run, say } from '#/course/author';
import { hasPaid, isAllPaid, isRepeated, overpaid, payment, repeatReasons, secondBatch } from './conditions';
import { shortLog, timedScenario } from './scenario';
import timeline from './timeline';

const storesOffset = not(now.params({ commit: 'after' }));
const refusal = { type: 'sent', kind: 'rejected', from: 'database' } as const;
const refusesPayment = run.has(refusal);
const isUntested = not(
  anyOf(
    run.inOrder({ type: 'sent', kind: 'write' }, secondBatch),
    ...['write', 'written', 'commit'].map(disturbed),
  ),
);

export default defineSandbox({
  replays: 'pay-a-refund-twice',
  attack: ['crash A from 1510ms'],
  rules: 'Try to get a refund paid twice.',
  healthy: 'A reads the stored offset, and moves it with each of its three payments.',
  scenario: timedScenario,
  variant: { ...shortLog, knobs: { ...shortLog.knobs, commit: 'conditional' } },
  slider: 'lost',
  timeline,
  // The later switch wins, because there is nothing to check without a stored offset.
  switches: [
    {
      id: 'check',
      label: 'Refuse an old offset',
      off: { knobs: { commit: 'transaction' } },
      attack: ['off check', 'delay A database 600ms'],
    },
    {
      id: 'offset',
      label: 'Offset in the database',
      off: { knobs: { commit: 'after' } },
      attack: ['off offset', 'crash A from 1510ms'],
    },
  ],
  guarantee: {
    text: 'Each refund is paid at most once',
    keptIf: not(isRepeated),
    failures: [{ ...say('A refund was paid more than once'), reaction: overpaid.reaction }],
  },
  price: {
    text: 'All three refunds are paid',
    keptIf: isAllPaid,
    failures: [say('An unpaid refund still waited in the log')],
  },
  reasons: [
    ...repeatReasons,
    say(
      '{outage} The unpaid refunds are safe in the log.',
      not(isAllPaid),
      not(run.hasFacts({ outage: null })),
    ),
    say('Too few messages got through in time. The unpaid refunds are safe in the log.', not(isAllPaid)),
    say(
      'A paid nothing, so B had nothing to repeat. Try stopping A later, after a payment.',
      not(hasPaid('A')),
      isUntested,
    ),
    say('Nothing disturbed a payment or its commit. Try crashing A between two payments.', isUntested),
    {
      ...say(
        'A payment arrived after the stored offset had moved, so the database refused it.',
        refusesPayment,
      ),
      keyMoment: keyMoment(
        { before: refusal },
        'The stored offset has moved while this payment is on its way.',
        now.waiting('write'),
        run.has(payment),
      ),
    },
    {
      ...say(
        'B took over, and read from the database how far A had got. It paid only the rest.',
        storesOffset,
        run.inOrder({ ...payment, contains: 'A' }, { type: 'sent', kind: 'offset', to: 'B' }),
        hasPaid('B'),
      ),
      keyMoment: keyMoment(
        { before: { type: 'delivered', kind: 'read', from: 'B' } },
        'B asks the database, whose stored offset says how far A got.',
        hasPaid('A'),
        now.waiting({ kind: 'read', from: 'B' }),
      ),
    },
    say(
      'Each payment moved the stored offset, so a consumer that asked again learned what was already paid.',
      storesOffset,
      run.has({ type: 'delivered', kind: 'offset' }, { atLeast: 2 }),
    ),
    say(
      'Each payment reached the database once, and moved the stored offset in the same transaction.',
      storesOffset,
    ),
    say('By luck, no payment reached the database twice. Only the broker has the offset.'),
  ],
});
