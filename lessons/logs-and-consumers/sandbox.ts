import { anyOf, defineSandbox, disturbed, keyMoment, not, now, run, say, second } from '#/course/author';
import {
  hasPaid,
  isAllPaid,
  isRepeated,
  overpaid,
  payment,
  paymentOf,
  repeatReasons,
  secondBatch,
} from './conditions';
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
const offsetForB = { type: 'sent', kind: 'offset', to: 'B' } as const;
const resumesAtOffset = [run.inOrder({ ...payment, contains: 'A' }, offsetForB), hasPaid('B')];
const readsStoredOffset = keyMoment(
  { before: { type: 'delivered', kind: 'read', from: 'B' } },
  'B asks the database, whose stored offset says how far A got.',
  hasPaid('A'),
  now.waiting({ kind: 'read', from: 'B' }),
);
const refusesOldOffset = keyMoment(
  { before: refusal },
  'The stored offset has moved while this payment is on its way.',
  now.waiting('write'),
  run.has(payment),
);

export default defineSandbox({
  replays: 'pay-a-refund-twice',
  attack: ['crash A from 1510ms'],
  rules: 'Try to get a refund paid twice.',
  healthy: 'Consumer A reads the stored offset, and moves it with each of its three payments.',
  scenario: timedScenario,
  variant: { ...shortLog, params: { commit: 'conditional' } },
  slider: 'lost',
  timeline,
  switches: [
    {
      id: 'offset',
      label: 'Offset in the database',
      // A knob overrides the other switch's param, because there is nothing to check without a stored offset.
      off: { knobs: { commit: 'after' } },
      attack: ['off offset', 'off check', 'crash A from 1510ms'],
      round: {
        goal: 'Only the broker has the offset, and the database checks nothing.',
        prompt: 'Consumer A fails in the middle of its batch. Watch where B starts.',
        cures: [
          {
            ...say(
              'Consumer A saved the offset with each payment. B read it from the database, and paid only what was left.',
              ...resumesAtOffset,
              isAllPaid,
            ),
            keyMoment: readsStoredOffset,
          },
        ],
      },
    },
    {
      id: 'check',
      label: 'Refuse an old offset',
      off: { params: { commit: 'transaction' } },
      attack: ['off check', 'crash A from 1700ms', 'late write 2 A>database 3400ms'],
      round: {
        goal: 'The database accepts any offset. Get a refund paid twice.',
        start: ['off check', 'crash A from 1700ms', 'late write 2 A>database 500ms'],
        prompt: 'Consumer A sends “pay #1”, and crashes. Drag that arrow’s head to make the payment later.',
        timeline: {
          ...timeline,
          untilUs: 6 * second,
          arrows: [
            { on: { type: 'sent', kind: 'write', from: 'A', message: 2 }, label: 'pay #1', isDeciding: true },
            ...timeline.arrows,
          ],
        },
        misses: [
          say(
            'Consumer A’s payment arrived before B read the offset, so B knew that #1 was paid. Can it arrive after that read?',
            run.inOrder(paymentOf(1), offsetForB),
          ),
        ],
        breaks: [
          {
            ...say(
              'B read offset 1 while A’s payment was still on its way. So B paid #1 too, and the database accepted both.',
              run.inOrder(offsetForB, paymentOf(1)),
              run.has(paymentOf(1), 2),
            ),
            keyMoment: keyMoment(
              { after: offsetForB },
              'The offset still says 1, but A’s payment for #1 is on its way.',
              now.waiting({ kind: 'write', from: 'A' }),
            ),
          },
        ],
        cures: [
          {
            ...say(
              'Consumers A and B each sent a payment for offset 1. The first moved the offset, so the database refused the second.',
              run.inOrder(offsetForB, paymentOf(1)),
              run.inOrder(paymentOf(1), refusal),
            ),
            keyMoment: refusesOldOffset,
          },
        ],
      },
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
      'Consumer A paid nothing, so B had nothing to repeat. Try stopping A later, after a payment.',
      not(hasPaid('A')),
      isUntested,
    ),
    say('Nothing disturbed a payment or its commit. Try crashing A between two payments.', isUntested),
    {
      ...say(
        'A payment arrived after the stored offset had moved, so the database refused it.',
        refusesPayment,
      ),
      keyMoment: refusesOldOffset,
    },
    {
      ...say(
        'B took over, and read from the database how far A had got. It paid only the rest.',
        storesOffset,
        ...resumesAtOffset,
      ),
      keyMoment: readsStoredOffset,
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
