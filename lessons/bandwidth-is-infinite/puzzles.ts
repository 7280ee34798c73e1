import {
  anyOf,
  breaks,
  definePuzzles,
  disturbed,
  keyMoment,
  not,
  run,
  say,
  sayTiming,
  second,
  set,
  sliderChoice,
  used,
} from '#/course/author';
import {
  burnsUnseen,
  burnt,
  burntOutcomes,
  doneIsSent,
  dropsPicture,
  hasCrash,
  hasLoss,
  isBurnt,
  isSeen,
  isTakenOut,
  losesTakeOut,
  saved,
  takenOutBurnt,
  willBurn,
} from './conditions';
import scenario, { withBuffer, withBurst, withPictures } from './scenario';
import timeline from './timeline';

const isOverloaded = run.counts('picture', { atLeast: 126 });
const isSaved = [isTakenOut, not(isBurnt)];

const burstBegins = { type: 'command', verb: 'set' } as const;
const burstEnds = { ...burstBegins, nth: 2 };
const isBurst = run.has(burstBegins);
const picture = { type: 'sent', kind: 'picture' } as const;
/** The four large pictures, and those that queue directly after them. */
const BURST_PICTURES = [21, 22, 23, 24, 25, 26, 27, 28];

const late = { number: 'late', label: '“Done” late', unit: 's', atMost: 9 };
const dropped = { number: 'missing', label: 'Dropped', atMost: 0 };

export default definePuzzles(
  {
    kind: 'live',
    id: 'burn-the-pizza',
    title: 'Burn the pizza',
    situation:
      'Sam watches his oven through a camera, which sends one picture per second. The pizza is done after 80 s, and burnt after 90 s.',
    rules: 'Make Sam’s video later and later, until the pizza burns. Lose no picture.',
    concept: 'Queueing delay',
    hints: [
      'Compare what the camera sends with what the link carries.',
      'What happens if a picture needs the link for more than a second?',
    ],
    // The solution ends on a burnt pizza beside its perfect picture.
    scenario: { ...scenario, stop: { atUs: 97.5 * second } },
    variant: withPictures(100),
    healthy: 'Sam watches until the pizza is done. Then he takes it out.',
    slider: 'picture',
    timeline,
    settleUs: 17 * second,
    goal: [isBurnt, isOverloaded, not(hasLoss), not(hasCrash)],
    solution: ['slider 150'],
    outcomes: [
      { ...burnt, when: [isBurnt, not(isOverloaded), not(isBurst)], text: 'Burnt, but for another reason' },
      ...burntOutcomes,
      burnt,
      willBurn,
      saved,
    ],
    explanations: [
      {
        ...say(
          'Nothing was lost, but each picture had to wait for the older ones. Your delay came on top of that.',
          anyOf(disturbed('picture'), disturbed('take out')),
        ),
        keyMoment: keyMoment(
          { after: doneIsSent },
          'The pizza is done, but older pictures are ahead in the queue.',
          isOverloaded,
          not(run.has({ ...picture, type: 'delivered', message: 78 })),
        ),
      },
      ...[
        say(
          'Nothing was lost. Each picture had to wait for the older ones, so Sam saw the finished pizza {late} s late.',
          isSeen,
        ),
        say(
          'Nothing was lost. Each picture had to wait for the older ones, and Sam is still watching a raw pizza.',
        ),
      ].map((reason) => ({ ...reason, keyMoment: burnsUnseen })),
    ],
    misses: [
      say(
        'A “done” picture got through in time. A crash only interrupts the video: it doesn’t make it fall behind.',
        hasCrash,
        ...isSaved,
      ),
      say('Your crash stopped the video. Can it keep running, and still fall behind?', hasCrash),
      say(
        'Sam doesn’t need every picture: one that showed “done” was enough. Can they all arrive, but late?',
        hasLoss,
        ...isSaved,
      ),
      say(
        'Your cut lost pictures. Can the pizza burn while every picture arrives?',
        run.has({ type: 'dropped', kind: 'picture', reason: 'cut' }),
      ),
      say('Sam’s “take it out” was lost. Can the pizza burn while every message arrives?', losesTakeOut),
      say('You lost {missing} of the pictures. Can the pizza burn while they all arrive?', hasLoss),
      {
        ...say(
          'The video fell behind, but not far enough: the pizza was out at {takenOutSecond} s, and it burns at 90 s.',
          isOverloaded,
        ),
        unreached: 'The sweep skips 130 kB and 135 kB.',
      },
      say(
        'Your delay adds a fixed time, so the video doesn’t fall further behind. What would make pictures queue?',
        isBurnt,
      ),
      say(
        'A delay adds a fixed time, which doesn’t grow. What would make a picture wait for the one before?',
        used('delay'),
      ),
      say(
        'The camera sends {picture} kB per second, and the link can carry 125 kB, so no picture had to wait.',
      ),
    ],
    harderGoal: {
      id: 'brief-zoom',
      text: 'Burn the pizza with one zoom.',
      when: [isBurnt],
      system: {
        action: {
          label: 'Zoom',
          command: set('pictureBytes', 250_000),
          endCommand: set('pictureBytes', 100_000),
        },
        faultDurationUs: 12 * second,
        settleUs: second,
      },
      start: ['action from 9000ms to 21000ms'],
      prompt:
        'Sam zooms in for 12 s, and the larger pictures overload the link. Drag the zoom along the timeline.',
      hint: 'The more an arrow leans, the longer that picture waited. When is the queue longest, and which picture must meet it?',
      solution: ['action from 62000ms to 74000ms'],
      outcomes: [{ ...saved, when: isSaved, text: 'Sam saved the pizza at {takenOutSecond} s' }],
      explanations: [
        {
          ...say(
            'A picture waits for the data ahead of it. So the wait is longest when an overload ends, and shrinks only slowly.',
          ),
          keyMoment: burnsUnseen,
        },
      ],
      misses: [
        sayTiming(
          'Your zoom began {gap} after the first “done” picture left, and a picture waits only for older ones.',
          run.inOrder(doneIsSent, burstBegins),
        ),
        sayTiming(
          'Your zoom began {gap} before the first “done” picture, so too few large pictures were ahead of it.',
          run.inOrder(burstBegins, doneIsSent),
          run.inOrder(doneIsSent, burstEnds),
        ),
        sayTiming(
          'Your zoom ended {gap} before the pizza was done, and the queue shrank again in that time.',
          run.inOrder(burstEnds, doneIsSent),
        ),
      ],
    },
  },
  {
    kind: 'defend',
    id: 'bound-the-buffer',
    replaces: ['choose-the-buffer', 'size-the-buffer'],
    title: 'Save the pizza and the pictures',
    situation:
      'Sam’s oven camera sends a picture per second. In an overload, each takes 1.2 s to send. In a burst, four take 2 s each. Pictures wait in a buffer, and are dropped if it is full.',
    rules: 'In the overload, let Sam see the finished pizza within 9 s. In the burst, drop no picture.',
    concept: 'Bufferbloat',
    hints: [
      'A new picture waits for all the others in the buffer. How many can the link send in 9 s?',
      'The burst puts the link 4 s behind. How many pictures come in that time? The one that is being sent needs a place too.',
    ],
    scenario: {
      ...scenario,
      stop: { atUs: 100 * second },
      playbackUsPerSecond: 13 * second,
      compressIdleTime: false,
    },
    timeline: {
      ...timeline,
      arrows: [
        ...timeline.arrows,
        ...BURST_PICTURES.map((message) => ({ on: { ...picture, message }, label: '', when: [isBurst] })),
      ],
      marks: [
        { on: { ...picture, message: 20 }, label: 'burst begins', tone: 'waiting', when: [isBurst] },
        { on: { type: 'delivered', kind: 'picture', message: 28 }, label: 'catching up', when: [isBurst] },
        ...timeline.marks,
      ],
    },
    choices: [
      sliderChoice('The buffer has room for', [2, 3, 4, 5, 6, 10, 15, 20, 25, 50, 75, 100], 100, (size) => [
        `${size} pictures`,
        withBuffer(size),
      ]),
    ],
    trials: [
      {
        title: 'Overload',
        limits: [late],
        failures: [
          say(
            'The buffer filled up, so each new picture waited for a full buffer of older ones. Sam saw the pizza {late} s late.',
            breaks(late),
            hasLoss,
          ),
          say(
            'No picture was dropped, but each waited for all the older ones. Sam saw the pizza {late} s late. Does he need them all?',
            breaks(late),
          ),
        ],
        success:
          'The buffer dropped {missing} pictures, so the others stayed fresh. Sam saw the pizza only {late} s late.',
        keyMoments: [burnsUnseen, dropsPicture],
      },
      {
        title: 'Burst',
        variant: withBurst(100),
        limits: [dropped],
        outcomes: [{ when: [hasLoss], text: 'The video has a gap', status: 'degraded' }],
        failures: [
          say(
            'The buffer dropped {missing} of the pictures. With more room, they could all have waited until the burst was over.',
            breaks(dropped),
          ),
        ],
        success: 'In the burst, the buffer held every picture until the link had time for it.',
        keyMoments: [
          dropsPicture,
          keyMoment(
            26.1 * second,
            'The burst is over, and the buffer holds all that must wait.',
            run.has(burstBegins, 2),
            not(hasLoss),
            not(run.has({ ...picture, type: 'delivered', message: 24 })),
          ),
        ],
      },
    ],
    outcomes: [takenOutBurnt, saved],
    explanation:
      'The burst needs room for five pictures. A lasting overload fills any buffer in the end, and then each place adds 1.2 s of delay. Make a buffer big enough for your bursts, and no bigger.',
  },
);
