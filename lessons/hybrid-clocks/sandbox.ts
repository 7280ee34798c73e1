import { defineSandbox, ms, not, now, run, say, second } from '#/course/author';
import { isBaked, isBroken, isInaccurate, isUnordered, openingScenario, paidOnly } from './conditions';
import timeline from './timeline';

const isHybrid = now.params({ timestamps: 'hybrid' });
const isCopied = now.params({ timestamps: 'copied' });
const hasCounted = (node: string) => run.counts(`count of ${node}`, { atLeast: 1 });
const isKitchenPulled = [isHybrid, hasCounted('kitchen'), run.counts('ahead', { atLeast: 1 })];

export default defineSandbox({
  replays: 'back-up-only-the-payment',
  attack: ['slider -200'],
  rules: 'Try to get only the payment into the backup now.',
  healthy: 'Each server uses the later of two times. All three steps are too late for this backup.',
  scenario: openingScenario,
  variant: { knobs: { 'payment-clock': 0 }, params: { timestamps: 'hybrid' } },
  slider: 'payment-clock',
  timeline,
  settleUs: second,
  // With both off, a server has only its wall clock.
  switches: [
    { id: 'own', label: 'Take the later time', off: { params: { timestamps: 'copied' } } },
    { id: 'sender', label: 'Use sender’s time', off: { params: { timestamps: 'clock' } } },
  ],
  outcomes: [
    paidOnly,
    { when: [isInaccurate], text: 'A timestamp is {errorMs} ms too early', status: 'degraded' },
    { when: [not(isBaked)], text: 'Consistent, but no pizza', status: 'degraded' },
    { when: isKitchenPulled, text: 'Consistent, but stamped in the future', status: 'degraded' },
    { when: [isBaked], text: 'The backup is consistent', status: 'ok' },
  ],
  reasons: [
    say(
      'Payment used only its own slow clock, so the payment got an earlier timestamp than its order.',
      isBroken,
    ),
    say(
      'The servers only copied Shop’s time, which doesn’t advance while a message travels.',
      isInaccurate,
      isCopied,
    ),
    say('Shop was down, so it never took the order.', isUnordered),
    say('A message didn’t arrive, and isn’t sent again. Timestamps can’t repair that.', not(isBaked)),
    say('Kitchen took the time from Payment’s fast clock, {ahead} ms ahead of its own.', ...isKitchenPulled),
    say('Each step counted on from Shop’s time. So “baked” is stamped {errorMs} ms too early.', isCopied),
    say(
      'Payment’s clock wasn’t past the order’s timestamp, so Payment kept that time, and counted.',
      hasCounted('payment'),
    ),
    say(
      'Kitchen’s clock showed exactly the payment’s time, so the counter put “baked” after it.',
      hasCounted('kitchen'),
    ),
    say('Each clock was already past the sender’s timestamp, so no counter was needed.', isHybrid),
    say(
      'That was luck: the payment is stamped before its order, and a later backup could end between the two.',
      run.counts('time of payment', { atMost: 1099 }),
    ),
    say('This backup is empty. With wall clocks alone, another one could have an effect without its cause.'),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'With both fixes on and an error of −200 ms, get a pizza that needs no counter.',
      when: [isHybrid, isBaked, now.node('payment', { offsetUs: -200 * ms }), not(hasCounted('payment'))],
      hint: 'Payment’s slow clock must be past 1,100 when the order arrives. How late must the order be?',
      solution: ['slider -200', 'delay shop payment 180ms'],
    },
    {
      id: 'sandbox-2',
      text: 'Make a timestamp more than 200 ms wrong, although no clock is.',
      when: [isInaccurate],
      hint: 'Switch off “Take the later time”, so that the servers only copy the sender’s time. Then make that time old.',
      solution: ['off own', 'delay payment kitchen 180ms'],
    },
  ],
});
