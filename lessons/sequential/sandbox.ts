import { defineSandbox, ms, not, now, run, say } from '#/course/author';
import { agreeOn, hasTwoWinners, isDown, isHolding, listsBoth, twoWinners, unfair } from './conditions';
import { show, slowLink } from './scenario';
import timeline from './timeline';

const hasSequencer = now.params({ order: 'last is sequencer' });
const sendsOnce = now.params({ resendUs: 0 });
const isIncomplete = not(...listsBoth, now.stores('Oslo', 'screen', 'Ann'));

export default defineSandbox({
  replays: 'two-winners',
  attack: ['slider 40'],
  rules: 'Try to give the quiz two winners now.',
  healthy: 'Ann’s buzz reaches the sequencer first, so she wins on both screens.',
  scenario: { ...show, playbackUsPerSecond: 28 * ms, stop: { atUs: 700 * ms } },
  variant: {
    knobs: { ...slowLink, latency: 20, order: 'last is sequencer' },
    params: { resendUs: 150 * ms },
  },
  slider: 'latency',
  settleUs: 900 * ms,
  timeline: { ...timeline, untilUs: 250 * ms },
  switches: [
    { id: 'sequencer', label: 'Lisbon numbers all buzzes', off: { knobs: { order: 'arrival' } } },
    { id: 'hold', label: 'Wait for missing numbers', off: { params: { holdsBack: false } } },
    { id: 'resend', label: 'Resend until confirmed', off: { params: { resendUs: 0 } } },
  ],
  outcomes: [
    twoWinners,
    {
      when: [isHolding, sendsOnce],
      text: 'Oslo waits forever',
      status: 'violated',
      reaction: { person: 'Ann', mood: 'annoyed', says: 'Who won?' },
    },
    {
      when: [isIncomplete, run.hasStatus('violated')],
      text: 'A screen will never catch up',
      status: 'violated',
    },
    { when: [isIncomplete], text: 'No conflict, but a buzz is missing', status: 'degraded' },
    { when: agreeOn('Ben'), text: 'Ben wins on both', status: 'degraded', reaction: unfair },
    { when: [run.counts('waited', { atLeast: 60 })], text: 'Ann wins, after a wait', status: 'degraded' },
    { when: agreeOn('Ann'), text: 'Ann wins on both', status: 'ok' },
  ],
  reasons: [
    say(
      'Number 2 reached Oslo first, and Oslo showed it at once. Numbers help only if every screen follows them.',
      hasTwoWinners,
      hasSequencer,
    ),
    say(
      'Each city got its own buzz first. No single order explains both screens, so they aren’t sequentially consistent.',
      hasTwoWinners,
    ),
    say(
      'Number 1 is lost, and number 2 must wait for it. The order is safe, but only a resend could fill the gap.',
      isHolding,
      sendsOnce,
    ),
    say(
      'A message was lost, and nothing sends it again.',
      isIncomplete,
      sendsOnce,
      run.has({ type: 'dropped' }),
    ),
    say(
      'The sequencer is down, and no other server may number a buzz.',
      isDown('Lisbon'),
      hasSequencer,
      not(now.stores('Lisbon', 'screen', 'Ann'), now.stores('Lisbon', 'screen', 'Ben')),
    ),
    say(
      'Ann’s buzz hasn’t reached the sequencer. Without a number, not even her own screen may show it.',
      hasSequencer,
      run.has({ type: 'sent', kind: 'request' }),
      not(now.stores('Lisbon', 'screen', 'Ann')),
    ),
    say(
      'Oslo held number 2 back until number 1 came. Late, but in the same order: sequentially consistent.',
      run.counts('released', 1),
    ),
    say(
      'Ben’s buzz reached the sequencer first. Sequential consistency promises one order, not a fair one.',
      hasSequencer,
      not(isIncomplete),
      ...agreeOn('Ben'),
    ),
    say(
      'Ann’s buzz reached the sequencer first, and both screens followed its numbers.',
      hasSequencer,
      not(isIncomplete),
      ...agreeOn('Ann'),
    ),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Get two winners while Lisbon numbers all buzzes.',
      when: [hasTwoWinners, hasSequencer],
      hint: 'Stop Oslo from waiting for missing numbers. Then make number 2 arrive first.',
      solution: ['off hold', 'drop post 1 Lisbon>Oslo'],
    },
    {
      id: 'sandbox-2',
      text: 'Keep Oslo’s screen empty forever, although a number has arrived.',
      when: [isHolding, sendsOnce],
      hint: 'Oslo waits for a missing number. Which fix brings that number in the end?',
      solution: ['off resend', 'drop post 1 Lisbon>Oslo'],
    },
  ],
});
