import { anyOf, defineSandbox, disturbed, keyMoment, ms, not, now, run, say, used } from '#/course/author';
import {
  agreeOn,
  annPressesFirst,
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

export default defineSandbox({
  replays: 'two-winners',
  attack: ['slider 70'],
  rules: 'Try to give the quiz two winners.',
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
      attack: ['off sequencer', 'slider 70'],
      round: {
        goal: 'Without a sequencer, screens show buzzes as they arrive.',
        prompt: 'Neither city hears of the other’s buzz in time. Watch who wins on each screen.',
        cures: [
          {
            ...say(
              'Lisbon gave Ben’s buzz number 1, and both screens followed. The price: Ann pressed first, but her buzz had to travel.',
              ...agreeOn('Ben'),
              annPressesFirst,
              not(isIncomplete),
            ),
            keyMoment: getsNumberOne('Ben'),
          },
        ],
      },
    },
    {
      id: 'hold',
      label: 'Wait for missing numbers',
      off: { params: { holdsBack: false } },
      attack: ['off hold', 'slider 10', 'late post 1 Lisbon>Oslo 40ms'],
      round: {
        goal: 'Oslo no longer waits for a missing number. Get two winners.',
        start: ['off hold', 'slider 10', 'late post 1 Lisbon>Oslo 2ms'],
        prompt: 'Lisbon sends “1. Ann”, and then “2. Ben”. Drag the head of the “1. Ann” arrow.',
        timeline: { ...timeline, untilUs: 90 * ms },
        misses: [
          say(
            'Number 1 still reached Oslo before number 2, so both screens put Ann first. Make it later.',
            ...agreeOn('Ann'),
          ),
        ],
        cures: [
          {
            ...say(
              'Oslo saw that number 1 was missing, and held number 2 back. The price: its screen stayed empty for longer.',
              run.counts('released', 1),
              ...agreeOn('Ann'),
            ),
            keyMoment: holdsNumberTwo,
          },
        ],
      },
    },
    {
      id: 'resend',
      label: 'Resend until confirmed',
      off: { params: { resendUs: 0 } },
      attack: ['off resend', 'cut Oslo Lisbon from 55ms to 75ms'],
      round: {
        goal: 'Each message is sent only once. Keep a buzz off a screen for ever.',
        start: ['off resend', 'cut Oslo Lisbon from 120ms to 140ms'],
        prompt: 'The link fails for only 20 ms. Drag that cut onto a buzz’s arrow.',
        harm: [isIncomplete],
        timeline: {
          ...timeline,
          untilUs: 250 * ms,
          arrows: timeline.arrows.map((arrow) => ({ ...arrow, repeats: 'full' as const })),
        },
        misses: [
          say('Both screens already had both buzzes when the cut began. Cut earlier.', not(isIncomplete)),
        ],
        cures: [
          {
            ...say(
              'The cut stopped Ann’s buzz, so Oslo sent it again. It reached both screens, but too late to win.',
              run.has({ type: 'dropped', kind: 'request' }),
              ...agreeOn('Ben'),
            ),
            keyMoment: keyMoment(
              { after: { type: 'sent', kind: 'request', nth: 2 } },
              'Ann’s buzz has no number yet, so Oslo sends it again.',
              not(now.stores('Lisbon', 'screen', 'Ann')),
            ),
          },
          {
            ...say(
              'Oslo never confirmed what the cut had stopped, so Lisbon sent it again. Oslo’s screen was late, but complete.',
              losesBuzz,
              not(isIncomplete),
            ),
            keyMoment: keyMoment(
              { after: { type: 'sent', kind: 'post', nth: 3 } },
              'Oslo’s screen still lacks a buzz, so Lisbon sends it again.',
              isIncomplete,
            ),
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'The screens show at most one winner',
    keptIf: not(hasTwoWinners),
    failures: [{ ...say('The screens showed different winners'), reaction: twoWinners.reaction }],
  },
  price: {
    text: 'Both screens end up with both buzzes',
    covers: ['every buzz reaches every screen'],
    keptIf: not(isIncomplete),
    failures: [say('A buzz never reached one screen', ...isLostForGood), say('A screen still lacked a buzz')],
  },
  reasons: [
    say(
      'Number 1 didn’t reach Oslo, and Oslo showed number 2 in its place. Numbers help only if every screen follows them.',
      hasTwoWinners,
      hasSequencer,
      isIncomplete,
    ),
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
        'Without a sequencer, each city put its own buzz first. And a buzz didn’t get through to the other city.',
        hasTwoWinners,
        isIncomplete,
      ),
      keyMoment: screensDisagree,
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
      ...say('A buzz didn’t reach the other city, and nothing sends it again.', ...isLostForGood),
      keyMoment: keyMoment(
        { after: { type: 'dropped' } },
        'A buzz is lost on its way, and it is sent only once.',
        sendsOnce,
      ),
    },
    say(
      'The sequencer is down, and no other server can take over.',
      isIncomplete,
      isDown('Lisbon'),
      hasSequencer,
    ),
    ...['Oslo', 'Lisbon'].map((city) =>
      say(
        `${city} is down, and nothing can update its screen until it restarts.`,
        isIncomplete,
        isDown(city),
      ),
    ),
    {
      ...say(
        'Ann has won, but number 1 hasn’t reached Oslo. A sequencer promises one order, not when you see it.',
        ...annWinsUnaware,
      ),
      unreached: 'The sample lacks it: cut Oslo Lisbon from 35ms.',
      keyMoment: getsNumberOne('Ann'),
    },
    say(
      'Oslo crashed before Ann’s buzz had a number, and forgot it.',
      run.has({ type: 'completed', node: 'Oslo', observation: 'crash' }),
      not(now.stores('Lisbon', 'screen', 'Ann')),
    ),
    say(
      'Ann’s buzz hasn’t reached the sequencer, so no screen may show it.',
      hasSequencer,
      not(now.stores('Lisbon', 'screen', 'Ann')),
    ),
    say(
      'A buzz hasn’t got through to Oslo yet. No ordering rule promises when a screen catches up.',
      isIncomplete,
    ),
    say('No buzz was lost or delayed on its way. Try dropping one, or slowing the link.', ...isUntested),
    say(
      'By luck, Ann’s buzz reached Lisbon {gap} before Ben’s. Without a sequencer, nothing ensures one order.',
      not(hasSequencer),
      run.inOrder(arrivalIn('Lisbon'), pressIn('Lisbon')),
    ),
    say(
      'By luck, number 1 reached Oslo before number 2. Oslo wouldn’t have waited for it.',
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
});
