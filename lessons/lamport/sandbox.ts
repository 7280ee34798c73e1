import { defineSandbox, ms, not, now, run, say, second } from '#/course/author';
import {
  cookedFirst,
  hasAllLines,
  ignoresMessages,
  isByClock,
  isClockRight,
  isCookedFirst,
  isInOrder,
  isPaymentEarly,
  losesMessage,
  missesOrder,
  paidFirst,
  withTacoAfter,
} from './conditions';
import timeline from './timeline';

const copiesNumbers = now.params({ counterRule: 'received' });
const countsBack = [copiesNumbers, not(isInOrder)];
const isNotAboveCause = run.violates('Lamport timestamps follow causes');

export default defineSandbox({
  replays: 'cook-before-paying',
  attack: ['slider 200'],
  rules: 'Try to put an effect before its cause now.',
  healthy: 'Each line gets the larger number plus 1, so every arrow in the log points down.',
  scenario: withTacoAfter(100 * ms, 36 * ms),
  variant: { knobs: { 'payment-clock': 0, sort: 'number' } },
  slider: 'payment-clock',
  timeline,
  settleUs: second,
  // A switch that is off also removes those above it.
  switches: [
    { id: 'larger', label: 'Never count back', off: { params: { counterRule: 'received' } } },
    { id: 'sender', label: 'Use received number', off: { params: { counterRule: 'own' } } },
    {
      id: 'counter',
      label: 'Sort by counter',
      off: { knobs: { sort: 'clock' }, params: { counterRule: 'larger' } },
    },
  ],
  outcomes: [
    cookedFirst,
    paidFirst,
    { when: countsBack, text: 'A counter went back', status: 'violated' },
    { when: [isNotAboveCause], text: 'The numbers don’t put causes first', status: 'violated' },
    { when: [hasAllLines], text: 'Causes come first', status: 'ok' },
    { when: [isInOrder], text: 'Lines are missing', status: 'degraded' },
  ],
  reasons: [
    say('Payment’s clock was fast by more than a message’s travel time.', isByClock, isCookedFirst),
    say('Payment’s clock was slow by more than a message’s travel time.', isByClock, isPaymentEarly),
    say('A late order brought a smaller number, and the server counted on from that.', ...countsBack),
    say(
      'Each server counted only its own lines, so you can’t compare the numbers of two servers.',
      ignoresMessages,
      isNotAboveCause,
    ),
    say(
      'A message didn’t arrive, and no clock can bring it back. But no line is above its cause.',
      losesMessage,
    ),
    say('Shop took no orders while it was down. But no line is above its cause.', missesOrder),
    say('All wall clocks were right this time.', isByClock, isClockRight),
    say('By luck, the messages took long enough to hide the clock’s error.', isByClock),
    say('No order overtook the other, so no server got an old number. That was luck.', copiesNumbers),
    say(
      'Each line got a larger number than its cause, and than its server’s last line. No wall clock took part.',
    ),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Make a server’s counter go back.',
      when: countsBack,
      hint: 'Switch off “Never count back”. Give a link a long delay, and end it early, so that the taco overtakes the pizza.',
      solution: ['off larger', 'delay shop payment 200ms from 582ms to 650ms'],
    },
    {
      id: 'sandbox-2',
      text: 'Sort by time, with a clock error of +200 ms, and get all six lines in order.',
      when: [isByClock, now.node('payment', { offsetUs: 200 * ms }), hasAllLines, isInOrder],
      hint: 'A slow network hides a wrong clock. Which message must take 200 ms?',
      solution: ['off counter', 'slider 200', 'delay payment kitchen 200ms'],
    },
  ],
});
