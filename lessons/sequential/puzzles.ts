import {
  anyOf,
  definePuzzles,
  goal,
  keyMoment,
  ms,
  not,
  now,
  run,
  say,
  sayTiming,
  set,
} from '#/course/author';
import {
  agreeOn,
  annPressesFirst,
  arrivalIn,
  getsNumberOne,
  hasTwoWinners,
  holdsNumberTwo,
  isDown,
  isEmpty,
  listsBoth,
  pressIn,
  screensDisagree,
  showsFirst,
  twoWinners,
  unfair,
  wasHeldBack,
} from './conditions';
import scenario, { lisbonSequencer, show, slowLink } from './scenario';
import timeline from './timeline';

const hasMoved = now.params({ order: 'first is sequencer' });
const isAnyDown = anyOf(isDown('Oslo'), isDown('Lisbon'));
const arrivalOf = (player: string) => ({ type: 'delivered', kind: 'post', contains: player }) as const;
const isInOrder = anyOf(run.has(arrivalOf('Ann'), 0), run.inOrder(arrivalOf('Ben'), arrivalOf('Ann')));
const oneWinner = ['Ann', 'Ben'].map(
  (player) => ({ when: agreeOn(player), text: `${player} wins on both`, status: 'ok' }) as const,
);
const bothNumberOne = say(
  'Ann is Oslo’s number 1, and Ben is Lisbon’s. Two counters can’t say who was first.',
  hasTwoWinners,
  now.params({ order: 'causal' }),
);
const keyMoments = [
  screensDisagree,
  getsNumberOne('Ben'),
  keyMoment(
    { after: arrivalIn('Lisbon') },
    'Ann’s buzz is in Lisbon, and Ben hasn’t pressed yet.',
    run.has(pressIn('Lisbon'), 0),
  ),
];

export default definePuzzles(
  {
    kind: 'live',
    id: 'two-winners',
    title: 'Give the quiz two winners',
    situation:
      'Ann in Oslo and Ben in Lisbon play a quiz. Each city’s screen lists button presses (“buzzes”) as they arrive, and the first wins. Ann presses 30 ms before Ben.',
    rules: 'Make the screens show different winners. Each must list both players.',
    concept: 'Order of arrival',
    hints: ['What does Lisbon know at the moment when Ben presses?'],
    scenario: show,
    variant: { knobs: { ...slowLink, latency: 20 } },
    healthy: 'On a normal day, both screens list Ann first, so she wins.',
    slider: 'latency',
    timeline,
    settleUs: 900 * ms,
    goal: [hasTwoWinners, ...listsBoth],
    solution: ['slider 40'],
    outcomes: [
      {
        when: [hasTwoWinners, not(...listsBoth)],
        text: 'Two winners, but a buzz is missing',
        status: 'violated',
      },
      twoWinners,
      { when: agreeOn('Ann'), text: 'Ann wins on both screens', status: 'ok' },
      { when: [isAnyDown], text: 'A screen is down', status: 'degraded' },
    ],
    explanations: [
      say(
        'Ann’s buzz reached Lisbon {gap} after Ben’s, but was first in Oslo. No single order explains both screens.',
        run.inOrder(pressIn('Lisbon'), arrivalIn('Lisbon')),
        annPressesFirst,
      ),
      say(
        'After its restart, Oslo took Ann’s buzz before it heard of Ben’s. No single order explains both screens.',
        not(annPressesFirst),
      ),
    ].map((reason) => ({ ...reason, keyMoment: screensDisagree })),
    misses: [
      sayTiming(
        'A crashed screen can’t receive the other city’s buzz. What if it restarts?',
        hasTwoWinners,
        isAnyDown,
      ),
      say('Each screen must list both players. Can the buzz be late instead of lost?', hasTwoWinners),
      say(
        'Ann’s buzz reached Lisbon {gap} before Ben’s, so she was first there too.',
        run.inOrder(arrivalIn('Lisbon'), pressIn('Lisbon')),
        ...agreeOn('Ann'),
      ),
      say('A crashed screen takes no more buzzes, and each screen must list both players.', isAnyDown),
    ],
  },
  {
    kind: 'defend',
    id: 'one-winner',
    title: 'Give the quiz one winner',
    situation:
      'Ann buzzes in Oslo, and Ben in Lisbon. A message takes 40 ms. Each screen lists the buzzes as they arrive, or by their numbers if they have any.',
    rules: 'Make both screens show the same winner, in both tests.',
    concept: 'Sequencer',
    hints: ['Each city sees its own buzz first. How many places can decide the order?'],
    // The knob can't let each city number its own buzzes.
    scenario: {
      ...show,
      knobs: show.knobs.filter(({ id }) => id !== 'order'),
      primaryKnobs: ['latency', 'gap'],
    },
    variant: { knobs: slowLink, params: { resendUs: 130 * ms } },
    timeline,
    choices: [
      {
        label: 'Your fix',
        options: [
          { id: 'faster', label: 'A faster link', variant: { knobs: { latency: 20 } } },
          {
            id: 'sequencer',
            label: 'A counter in Lisbon',
            variant: { params: { order: 'last is sequencer' } },
          },
          // Between two screens, causal order is just each sender's own order.
          { id: 'counters', label: 'A counter per city', variant: { params: { order: 'causal' } } },
        ],
      },
    ],
    outcomes: [twoWinners, ...oneWinner],
    trials: [
      {
        title: 'Ben 30 ms later',
        failures: [bothNumberOne],
        success: 'Both screens show the buzzes in the same order.',
        keyMoments,
      },
      {
        title: 'Both at once',
        variant: { knobs: { gap: 0 } },
        failures: [
          bothNumberOne,
          say('However fast the link is, each screen gets its own player’s buzz sooner.', hasTwoWinners),
        ],
        success: 'Lisbon gave Ben number 1, and Oslo followed.',
        keyMoments,
      },
    ],
    explanation:
      'Lisbon is the sequencer: only its order counts, so there is one winner. It isn’t fair: Ann loses even when she presses first.',
  },
  {
    kind: 'live',
    id: 'second-comes-first',
    title: 'Make number 2 arrive first',
    situation:
      'Ann buzzes in Oslo, and Ben in Lisbon. Lisbon numbers all buzzes, and sends them to Oslo until they are confirmed.',
    rules: 'Make “2. Ann” reach Oslo before “1. Ben”. Does that give Ann the win?',
    concept: 'Sequential consistency',
    hints: ['A lasting fault of the link treats both numbers alike. Which tool hits a single message?'],
    scenario: { ...show, playbackUsPerSecond: 28 * ms },
    variant: { knobs: { ...slowLink, order: 'last is sequencer' }, params: { resendUs: 130 * ms } },
    healthy: 'Oslo gets “1. Ben” and then “2. Ann”, so Ben wins on both screens.',
    timeline: { ...timeline, untilUs: 320 * ms },
    settleUs: 600 * ms,
    goal: [wasHeldBack],
    solution: ['drop post 1 Lisbon>Oslo'],
    outcomes: [
      {
        when: [isEmpty('Oslo')],
        text: 'No winner in Oslo',
        status: 'degraded',
        reaction: { person: 'Ann', mood: 'waiting', says: 'Who won?' },
      },
      { when: agreeOn('Ben'), text: 'Ben still wins on both screens', status: 'ok' },
    ],
    explanations: [
      say('Oslo holds “2. Ann” back, and is still waiting for number 1.', isEmpty('Oslo')),
      say(
        'Oslo held number 2 back until number 1 came. Late, but in the same order: that is sequentially consistent.',
      ),
    ].map((reason) => ({ ...reason, keyMoment: holdsNumberTwo })),
    misses: [
      say(
        'Without the sequencer, no buzz gets a number. Restart Lisbon.',
        isDown('Lisbon'),
        isEmpty('Lisbon'),
      ),
      say('A crashed screen receives no numbers. Restart Oslo.', isDown('Oslo'), isEmpty('Oslo')),
      sayTiming(
        'Neither number is in Oslo. Can you stop number 1, and let number 2 through?',
        isEmpty('Oslo'),
      ),
      say(
        'Ann’s buzz never reached the sequencer, so there is no number 2. Stop only “1. Ben”.',
        not(now.stores('Lisbon', 'screen', 'Ann')),
      ),
      say(
        'Number 1 was lost, but it was sent again before number 2 could pass it. Stop only “1. Ben”.',
        run.has({ type: 'dropped', kind: 'post', message: 1 }),
        isInOrder,
      ),
      say(
        'Number 1 reached Oslo {gap} before number 2. Can you let number 2 overtake it?',
        run.inOrder(arrivalOf('Ben'), arrivalOf('Ann')),
      ),
      say('Number 1 reached Oslo, and number 2 didn’t. Try it the other way round.', isInOrder),
      say(
        'Number 2 came first, but Oslo lost it in a crash. Keep Oslo running, and see what it does.',
        run.has({ type: 'crashed', node: 'Oslo' }),
      ),
    ],
  },
  {
    kind: 'break',
    id: 'move-the-sequencer',
    replaces: ['hold-own-buzz'],
    isOptional: true,
    title: 'Make both players see a defeat',
    situation:
      'In a quiz, Lisbon numbers all buzzes, and number 1 wins. You can move that job to Oslo, which continues after the last number on its screen.',
    rules:
      'Ann has buzzed, and Ben soon will. Make both think they lost. You may delay messages, and move the <Term>sequencer</Term> to Oslo.',
    concept: 'Unsafe sequencer handover',
    hints: [
      'There is only one sequencer at a time. But does the new one know all that the old one has done?',
      'Lisbon must give number 1 to Ann, and Oslo must give number 1 to Ben.',
    ],
    scenario,
    variant: { ...lisbonSequencer, params: { resendUs: 0 } },
    network: {
      holds: ['request', 'post'],
      untilUs: 20 * ms,
      opening: ['wait'],
      actions: [{ id: 'move', label: 'Move the sequencer', commands: [set('order', 'first is sequencer')] }],
    },
    goals: [
      goal('Oslo shows “Ben wins”', 'Oslo doesn’t show “Ben wins”', showsFirst('Oslo', 'Ben')),
      goal('Lisbon shows “Ann wins”', 'Lisbon doesn’t show “Ann wins”', showsFirst('Lisbon', 'Ann')),
    ],
    explanations: [
      say(
        'Oslo took over before it had heard of “1. Ann”, so it gave out number 1 again. One sequencer at a time isn’t enough: the new one must first learn every number that a screen may have shown. Raft’s commit and election rules ensure that.',
      ),
    ],
    deadEnds: [
      say('Oslo shows Ann as number 1, so Ben can only get number 2.', showsFirst('Oslo', 'Ann')),
      say('Lisbon was still the sequencer when Ben pressed, so it numbered his buzz itself.', not(hasMoved)),
      say('Lisbon hasn’t numbered anything, so both screens will follow Oslo’s order.'),
    ],
    outcomes: [
      {
        when: [showsFirst('Oslo', 'Ben'), showsFirst('Lisbon', 'Ann')],
        decidedBy: [{ type: 'delivered', kind: 'request' }],
        text: 'Number 1 given out twice: 2 winners',
        status: 'violated',
        reaction: unfair,
      },
      {
        when: [run.counts('winners', 2)],
        text: '2 winners, but neither sees a defeat',
        status: 'violated',
        reaction: { person: 'Ann', mood: 'pleased', says: 'My screen says that I won!' },
      },
      {
        when: [run.counts('winners', 1)],
        decidedBy: [{ type: 'delivered', kind: 'request' }],
        text: 'Only one number 1: {winner} wins',
        status: 'ok',
      },
      { when: [run.counts('winners', 0)], text: 'No buzz got a number', status: 'degraded' },
    ],
  },
);
