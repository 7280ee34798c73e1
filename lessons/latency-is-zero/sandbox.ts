import {
  allOf,
  anyOf,
  defineSandbox,
  disturbed,
  keyMoment,
  ms,
  not,
  now,
  run,
  say,
  second,
  used,
} from '#/course/author';
import {
  hasPhoneForgotten,
  isLoaded,
  isNeverOpened,
  isOpenedLate,
  slow,
  waitsForLastDish,
} from './conditions';
import scenario from './scenario';
import timeline from './timeline';

const params = { batchSize: 6, hedgeUs: 300 * ms };
const isSlow = allOf(...slow.when);
const asksAgain = run.has({ type: 'timer fired', node: 'phone' });
const losesNothing = [run.has({ type: 'dropped' }, 0), run.has({ type: 'crashed' }, 0)];
const hasPhoneFailed = anyOf(isNeverOpened, hasPhoneForgotten, allOf(isOpenedLate, isLoaded));
const staysUnreachable = anyOf(
  now.node('server', { status: 'crashed' }),
  allOf(used('cut'), run.has({ type: 'command', verb: 'heal' }, 0)),
);
const lacksRepeat = [not(isLoaded), used('off hedge'), not(anyOf(hasPhoneFailed, staysUnreachable))];
const isUntested = [
  isLoaded,
  run.counts('trips', 1),
  not(anyOf(asksAgain, used('slider'), disturbed('request'), disturbed('answer'))),
];

const repeatsRequest = keyMoment(
  { after: { type: 'timer fired', node: 'phone' } },
  'Dishes are missing after 300 ms, so the phone asks again.',
  not(isLoaded),
);

const travelTogether = keyMoment(
  { before: { type: 'delivered', kind: 'request' } },
  'The requests travel together, and none waits for an answer.',
  run.has({ type: 'sent', kind: 'request' }, { atLeast: 2 }),
  now.params({ strategy: 'parallel' }),
);
const waitsForHalf = keyMoment(
  { before: { type: 'completed' } },
  'Nora has 6 dishes, and still waits for the other 6.',
  run.counts('dishes', 6),
);

export default defineSandbox({
  replays: 'make-the-menu-slow',
  attack: ['slider 17000'],
  rules: 'Try to make Nora wait over 1 s.',
  healthy: 'Two requests for 6 dishes leave together, so the menu needs one round trip.',
  scenario: {
    ...scenario,
    playbackUsPerSecond: 80 * ms,
    faultDefaults: { atUs: 0, downtimeUs: 100 * ms, delayUs: 70 * ms },
  },
  variant: { knobs: { distance: 3500, strategy: 'parallel' }, params },
  slider: 'distance',
  timeline: { ...timeline, untilUs: 600 * ms },
  settleUs: 8 * second,
  switches: [
    {
      id: 'batches',
      label: 'Batches of 6',
      off: { params: { batchSize: 1 } },
      // Either safeguard alone keeps this chain short.
      attack: ['off batches', 'off parallel', 'slider 17000'],
      round: {
        goal: 'Without batches or parallel requests, the phone loads dish after dish.',
        prompt: 'Nora is in Sydney again. Watch how many round trips she waits for.',
        timeline,
        cures: [
          {
            ...say(
              'The phone asked for 6 dishes at a time, so Nora waited for 2 round trips instead of 12.',
              run.counts('trips', 2),
              run.counts('requests', 2),
            ),
            keyMoment: keyMoment(
              { after: { type: 'delivered', kind: 'answer' } },
              'The first answer brings half of the menu.',
              run.counts('dishes', 6),
            ),
          },
        ],
      },
    },
    {
      id: 'parallel',
      label: 'Parallel requests',
      off: { knobs: { strategy: 'sequential' } },
      attack: ['off parallel', 'off hedge', 'slider 17000', 'delay phone server 180ms'],
      round: {
        goal: 'Batches go one by one, and are never repeated. Make Nora wait over 1 s.',
        start: ['off parallel', 'off hedge', 'slider 17000', 'delay phone server 30ms'],
        prompt:
          'You delay every message between Sydney and London. Drag the slider to make that delay longer.',
        timeline: { ...timeline, untilUs: 1300 * ms },
        misses: [
          say(
            'Nora waited {wait}. Her 2 round trips are 4 messages in a row, so any delay that you add counts 4 times.',
            run.counts('trips', 2),
          ),
        ],
        breaks: [
          {
            ...say(
              'The second request left only when the first answer was back, so Nora paid for your delay 4 times.',
              run.counts('trips', 2),
            ),
            keyMoment: waitsForLastDish,
          },
        ],
        cures: [
          {
            ...say(
              'The phone sent both requests at once, so they travelled at the same time. Nora waited for 1 round trip instead of 2.',
              run.counts('trips', 1),
              run.counts('requests', 2),
            ),
            keyMoment: keyMoment(
              { after: { type: 'delivered', kind: 'request', nth: 2 } },
              'The server has both requests before its first answer leaves.',
              run.has({ type: 'sent', kind: 'answer' }, 0),
            ),
          },
        ],
      },
    },
    {
      id: 'hedge',
      label: 'Ask again after 300 ms',
      off: { params: { hedgeUs: 0 } },
      attack: ['off hedge', 'late answer 2 server>phone 1100ms'],
      round: {
        goal: 'The phone never asks again. Make Nora wait over 1 s.',
        start: ['off hedge', 'late answer 2 server>phone 200ms'],
        prompt: 'The second answer is a little late. Drag the head of its arrow to the right.',
        timeline: {
          ...timeline,
          untilUs: 1400 * ms,
          arrows: [
            { on: { type: 'sent', kind: 'answer', message: 2 }, label: 'second answer', isDeciding: true },
            ...timeline.arrows,
          ],
        },
        misses: [say('Nora had the whole menu after {wait}. Drag the second answer beyond 1 s.', isLoaded)],
        breaks: [
          {
            ...say(
              'Half of the menu came quickly, but Nora needs all of it. So she waited as long as the slowest answer took.',
              isLoaded,
            ),
            keyMoment: waitsForHalf,
          },
        ],
        cures: [
          {
            ...say(
              'After 300 ms, the phone asked again, and the new answer overtook the late one. The price: 3 requests instead of 2.',
              asksAgain,
              isLoaded,
              run.has({ type: 'sent', kind: 'answer' }, 3),
            ),
            keyMoment: repeatsRequest,
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'Nora has the menu within 1 s',
    keptIf: allOf(isLoaded, not(isSlow)),
    failures: [say('Nora never got the whole menu', not(isLoaded)), say('Nora waited {wait}')],
  },
  price: {
    text: 'The phone asks for each dish at most once',
    keptIf: not(asksAgain),
    failures: [say('The phone had to ask again')],
  },
  reasons: [
    say(
      'The phone crashed before it had the menu. Fewer round trips help only a running phone.',
      not(isLoaded),
      anyOf(isNeverOpened, hasPhoneForgotten),
    ),
    say(
      'The phone could ask only after its restart. Fewer round trips help only a running phone.',
      isOpenedLate,
      isLoaded,
    ),
    {
      ...say(
        'A request and its repeat both got no answer, and the phone tries only twice.',
        not(isLoaded),
        asksAgain,
      ),
      keyMoment: keyMoment(
        { after: { type: 'timer fired', node: 'phone' } },
        'Dishes are missing, and this is the phone’s last try for them.',
        not(isLoaded),
      ),
    },
    {
      ...say(
        'A message was lost, and this phone never asks again. The menu needs every answer.',
        ...lacksRepeat,
        run.has({ type: 'dropped' }),
      ),
      keyMoment: keyMoment(
        { after: { type: 'dropped' } },
        'A message is lost, and the phone won’t ask for it again.',
        not(isLoaded),
        used('off hedge'),
      ),
    },
    {
      ...say('The server forgot its work in the crash, and this phone never asks again.', ...lacksRepeat),
      unreached: 'The sample lacks it: off hedge, crash server from 30ms to 60ms.',
    },
    say('The server stayed out of reach, and no menu loads without it.', not(isLoaded)),
    say('Every message arrived as usual. Try moving Nora further away, or losing an answer.', ...isUntested),
    {
      ...say(
        'Nora waited for {trips} round trips in a row, and the phone had to ask again for a missing answer.',
        asksAgain,
        run.counts('trips', { atLeast: 2 }),
        anyOf(isSlow, not(...losesNothing)),
      ),
      keyMoment: repeatsRequest,
    },
    {
      ...say(
        'Each request waited for the answer before it, so the times of {trips} round trips added up.',
        run.counts('trips', { atLeast: 2 }),
        not(asksAgain),
      ),
      keyMoment: waitsForLastDish,
    },
    {
      ...say(
        'The menu needs every answer. One was late or lost, and asking again took too long as well.',
        isSlow,
        asksAgain,
      ),
      unreached:
        'The sample lacks it: slider 20000, drop request 1 phone>server, late request 3 phone>server 600ms.',
    },
    say('The menu needs every answer. One was very late, and this phone never asks again.', isSlow),
    {
      ...say(
        'A message was only slow, so asking again made the server repeat its work.',
        asksAgain,
        ...losesNothing,
      ),
      keyMoment: repeatsRequest,
    },
    {
      ...say('An answer was still missing after 300 ms, so the phone asked again.', asksAgain),
      keyMoment: repeatsRequest,
    },
    say(
      'Without batches, the server is 25 ms quicker. But Nora needs 12 answers instead of 2, and each could be late.',
      now.params({ strategy: 'parallel', batchSize: 1 }),
      run.counts('ms', { atMost: 250 }),
    ),
    {
      ...say(
        'No request waited for another, so Nora paid for the distance only once.',
        run.counts('trips', 1),
      ),
      keyMoment: travelTogether,
    },
  ],
});
