import { breaks, definePuzzles, not, run, say, second, sliderChoice, used } from '#/course/author';
import {
  burntOutcomes,
  hasCrash,
  hasLoss,
  isBurnt,
  isSeen,
  isTakenOut,
  saved,
  takenOutBurnt,
} from './conditions';
import scenario, { withBuffer, withBurst, withPictures } from './scenario';
import timeline from './timeline';

const isOverloaded = run.counts('picture', { atLeast: 126 });
const isSaved = [isTakenOut, not(isBurnt)];

const isBurst = run.has({ type: 'command', verb: 'set' });
const picture = { type: 'sent', kind: 'picture' } as const;
/** The four large pictures, and those that queue directly after them. */
const BURST_PICTURES = [21, 22, 23, 24, 25, 26, 27, 28];

const late = { number: 'late', label: 'Late by', unit: 's', atMost: 9 };
const dropped = { number: 'missing', label: 'Dropped', atMost: 0 };

export default definePuzzles(
  {
    kind: 'live',
    id: 'burn-the-pizza',
    title: 'Burn the pizza',
    situation:
      'Sam watches his oven through a camera, which sends one picture per second. The pizza is done after 80 s, and burnt after 90 s.',
    rules: 'Make Sam’s video fall further and further behind, until the pizza burns. Lose no picture.',
    concept: 'Queueing delay',
    hints: [
      'Compare what the camera sends with what the link carries.',
      'What happens if a picture needs the link for more than a second?',
    ],
    // The solution ends on a burnt pizza beside its perfect picture.
    scenario: { ...scenario, stop: { atUs: 97.5 * second } },
    variant: withPictures(100),
    healthy: 'All is well: Sam sees that the pizza is done, and takes it out.',
    slider: 'picture',
    timeline,
    settleUs: 17 * second,
    goal: [isBurnt, isOverloaded, not(hasLoss), not(hasCrash)],
    solution: ['slider 150'],
    outcomes: [...burntOutcomes, saved],
    explanations: [
      say(
        'Nothing was lost, but each picture had to wait for the older ones. Does the pizza burn without your delay too?',
        used('delay'),
      ),
      say(
        'Nothing was lost. Each picture had to wait for the older ones, so Sam saw the finished pizza {late} s late.',
        isSeen,
      ),
      say(
        'Nothing was lost. Each picture had to wait for the older ones, and Sam is still watching a raw pizza.',
      ),
    ],
    misses: [
      say(
        'A picture of the finished pizza still came in time. Undo the crash, and slow the video down instead.',
        hasCrash,
        ...isSaved,
      ),
      say(
        'But a crash stops the video, and your goal is a video that falls behind. Undo the crash.',
        hasCrash,
      ),
      say(
        'A lost picture hardly matters if a newer one arrives in time. Let them all arrive, but late.',
        hasLoss,
        ...isSaved,
      ),
      say(
        'But no picture gets through a cut. Undo it: can you burn the pizza while every picture arrives?',
        run.has({ type: 'dropped', kind: 'picture', reason: 'cut' }),
      ),
      say('But not every message arrived. Can you do it without any loss?', hasLoss),
      {
        ...say(
          'The pictures did fall behind, but only by {late} s, and Sam has 10 s. Send a little more.',
          isOverloaded,
        ),
        unreached: 'The sweep skips 130 kB and 135 kB.',
      },
      say('But your delay adds a fixed time, which doesn’t grow. What would make pictures queue?', isBurnt),
      say(
        'A delay adds a fixed time, which doesn’t grow. What would make a picture wait for the one before?',
        used('delay'),
      ),
      say('The camera sends {picture} kB per second, and the link can carry 125 kB. No picture had to wait.'),
    ],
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
        ...BURST_PICTURES.map((message) => ({ on: { ...picture, message }, label: '' })),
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
        success: 'No picture was dropped. The buffer held them until the link caught up.',
      },
    ],
    outcomes: [takenOutBurnt, saved],
    explanation:
      'The burst needs room for five pictures. A lasting overload fills any buffer in the end, and then each place adds 1.2 s of delay. Make a buffer big enough for your bursts, and no bigger.',
  },
);
