import { defineSandbox, not, now, run, say } from '#/course/author';
import { hasPaid, isAllPaid, isRepeated, overpaid } from './conditions';
import { shortLog, timedScenario } from './scenario';
import timeline from './timeline';

const storesOffset = not(now.params({ commit: 'after' }));
const refusesPayment = run.has({ type: 'sent', kind: 'rejected', from: 'database' });

export default defineSandbox({
  replays: 'pay-a-refund-twice',
  attack: ['crash A from 1510ms'],
  rules: 'Try to get a refund paid twice now.',
  healthy: 'A reads the stored offset, and moves it with each of its three payments.',
  scenario: timedScenario,
  variant: { ...shortLog, knobs: { ...shortLog.knobs, commit: 'conditional' } },
  slider: 'lost',
  timeline,
  // The later switch wins, because there is nothing to check without a stored offset.
  switches: [
    { id: 'check', label: 'Refuse an old offset', off: { knobs: { commit: 'transaction' } } },
    { id: 'offset', label: 'Offset in the database', off: { knobs: { commit: 'after' } } },
  ],
  outcomes: [
    overpaid,
    { when: [not(isAllPaid)], text: '{paid} of 3 paid so far', status: 'degraded' },
    {
      when: [hasPaid('B'), run.has({ type: 'timer fired', node: 'broker' })],
      text: 'Each paid once, but late',
      status: 'degraded',
    },
    { when: [isAllPaid], text: 'Each paid once', status: 'ok' },
  ],
  reasons: [
    say('{repeatReason}', isRepeated),
    say(
      'The unpaid refunds wait in the log, until a consumer gets through to both the broker and the database.',
      not(isAllPaid),
    ),
    say('A payment arrived after the stored offset had moved, so the database refused it.', refusesPayment),
    say(
      'B took over, and read from the database how far A had got. It paid only the rest.',
      storesOffset,
      hasPaid('A'),
      hasPaid('B'),
    ),
    say(
      'A paid nothing, so B had nothing to repeat. To test the fix, stop A later, after a payment.',
      not(hasPaid('A')),
    ),
    say('A paid all three, and each payment moved the stored offset in the same transaction.', storesOffset),
    say(
      'No payment reached the database twice. But with the offset only at the broker, nothing prevents that.',
    ),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Get a refund paid twice, although the offset is in the database.',
      when: [isRepeated, storesOffset],
      hint: 'Let the database accept an old offset. Then slow A’s link to it, so that B reads the offset while A is still paying.',
      solution: ['off check', 'delay A database 300ms'],
    },
  ],
});
