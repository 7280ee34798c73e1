import { anyOf, defineSandbox, disturbed, keyMoment, ms, not, now, run, say, used } from '#/course/author';
import {
  agreeOn,
  arrivalIn,
  getsNumberOne,
  hasTwoWinners,
  holdsNumberTwo,
  isDown,
  isEmpty,
  isHolding,
  listsBoth,
  pressIn,
  screensDisagree,
  showsFirst,
  twoWinners,
  unfair,
} from './conditions';
import { show, slowLink } from './scenario';
import timeline from './timeline';

const hasSequencer = now.params({ order: 'last is sequencer' });
const sendsOnce = now.params({ resendUs: 0 });
const isIncomplete = not(...listsBoth, now.stores('Oslo', 'screen', 'Ann'));
const isLostForGood = [
  isIncomplete,
  sendsOnce,
  run.has({ type: 'dropped' }),
  not(anyOf(isDown('Oslo'), isDown('Lisbon'))),
];
const isUntested = [
  not(isIncomplete),
  not(anyOf(used('slider'), disturbed('post'), disturbed('request'))),
  ...agreeOn('Ann'),
];
const losesBuzz = run.has({ type: 'dropped', kind: 'post' });
const annWinsUnaware = [hasSequencer, showsFirst('Lisbon', 'Ann'), isEmpty('Oslo'), not(isDown('Oslo'))];
/** On a normal day, Ann's round trip to the sequencer takes 40 ms. */
const hasWaited = run.counts('waited', { atLeast: 41 });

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
    {
      id: 'sequencer',
      label: 'Lisbon numbers all buzzes',
      off: { knobs: { order: 'arrival' } },
      attack: ['off sequencer', 'slider 40'],
    },
    {
      id: 'hold',
      label: 'Wait for missing numbers',
      off: { params: { holdsBack: false } },
      attack: ['off hold', 'drop post 1 Lisbon>Oslo'],
    },
    {
      id: 'resend',
      label: 'Resend until confirmed',
      off: { params: { resendUs: 0 } },
      attack: ['off resend', 'drop post 2 Lisbon>Oslo'],
    },
  ],
  outcomes: [
    twoWinners,
    {
      when: [isHolding, sendsOnce],
      text: 'Oslo waits forever',
      status: 'violated',
      reaction: { person: 'Ann', mood: 'annoyed', says: 'Who won?' },
    },
    { when: isLostForGood, text: 'A buzz is lost forever', status: 'violated' },
    { when: [isIncomplete], text: 'No conflict, but a buzz is missing', status: 'uncovered' },
    { when: isUntested, text: 'Ann wins, as usual', status: 'untested' },
    { when: agreeOn('Ben'), text: 'Ben wins on both screens', status: 'degraded', reaction: unfair },
    { when: [anyOf(hasWaited, losesBuzz)], text: 'Ann wins, but Oslo lags', status: 'degraded' },
    { when: agreeOn('Ann'), text: 'Ann wins on both screens', status: 'ok' },
  ],
  reasons: [
    {
      ...say(
        'Number 2 reached Oslo first, and Oslo showed it at once. Numbers help only if every screen follows them.',
        hasTwoWinners,
        hasSequencer,
      ),
      keyMoment: keyMoment(
        { before: arrivalIn('Oslo') },
        'Number 2 is arriving, and Oslo’s first place is still free.',
        isEmpty('Oslo'),
      ),
    },
    {
      ...say(
        'Each city got its own buzz first, and without a sequencer, each kept its own order.',
        hasTwoWinners,
      ),
      keyMoment: screensDisagree,
    },
    {
      ...say(
        'Number 1 is lost, and number 2 must wait for it. The order is safe, but only a resend could fill the gap.',
        isHolding,
        sendsOnce,
      ),
      keyMoment: holdsNumberTwo,
    },
    {
      ...say('It didn’t reach the other city, and nothing sends it again.', ...isLostForGood),
      keyMoment: keyMoment(
        { after: { type: 'dropped' } },
        'A buzz is lost on its way, and it is sent only once.',
        sendsOnce,
      ),
    },
    say(
      'The sequencer is down, and no fix lets another server take over.',
      isIncomplete,
      isDown('Lisbon'),
      hasSequencer,
    ),
    ...['Oslo', 'Lisbon'].map((city) =>
      say(`${city} is down, and no fix can update its screen until it restarts.`, isIncomplete, isDown(city)),
    ),
    {
      ...say(
        'Ann has won, but number 1 hasn’t reached Oslo. The fixes promise one order, not when you see it.',
        ...annWinsUnaware,
      ),
      keyMoment: getsNumberOne('Ann'),
    },
    say(
      'Oslo crashed before Ann’s buzz had a number, and forgot it. The fixes protect only numbered buzzes.',
      run.has({ type: 'completed', node: 'Oslo', observation: 'crash' }),
      not(now.stores('Lisbon', 'screen', 'Ann')),
    ),
    say(
      'Ann’s buzz hasn’t reached the sequencer, so no screen may show it. The fixes need that connection.',
      hasSequencer,
      not(now.stores('Lisbon', 'screen', 'Ann')),
    ),
    say(
      'A buzz hasn’t got through to Oslo yet. The fixes don’t promise when a screen catches up.',
      isIncomplete,
    ),
    say('No buzz was lost or delayed on its way. Try dropping one, or slowing the link.', ...isUntested),
    say(
      'Ann’s buzz reached Lisbon {gap} before Ben’s. Without a sequencer, that was luck.',
      not(hasSequencer),
      run.inOrder(arrivalIn('Lisbon'), pressIn('Lisbon')),
    ),
    say(
      'Number 1 reached Oslo before number 2. That was luck, because Oslo doesn’t wait for missing numbers.',
      now.params({ holdsBack: false }),
    ),
    {
      ...say(
        'Oslo held number 2 back until number 1 came. Late, but in the same order: sequentially consistent.',
        run.counts('released', 1),
      ),
      keyMoment: holdsNumberTwo,
    },
    {
      ...say(
        'Ben’s buzz reached the sequencer first. Sequential consistency promises one order, not a fair one.',
        ...agreeOn('Ben'),
      ),
      keyMoment: getsNumberOne('Ben'),
    },
    say('A number was lost on its way to Oslo, so Lisbon sent it again.', losesBuzz),
    {
      ...say(
        'Ann’s buzz reached the sequencer first, and both screens followed its numbers.',
        ...agreeOn('Ann'),
      ),
      keyMoment: getsNumberOne('Ann'),
    },
  ],
  goals: [
    {
      id: 'unaware-winner',
      text: 'Let Ann win, but never see it: all fixes on, no crash.',
      when: [...annWinsUnaware, not(used('off')), not(used('crash'))],
      hint: 'Her buzz must reach Lisbon, but its number must never come back. Drag the start of a cut.',
      solution: ['cut Oslo Lisbon from 35ms'],
    },
    {
      id: 'sandbox-2',
      text: 'Make Oslo hold a number back forever.',
      when: [isHolding, sendsOnce],
      hint: 'Oslo waits for a missing number. Which fix brings that number in the end?',
      solution: ['off resend', 'drop post 1 Lisbon>Oslo'],
    },
  ],
});
