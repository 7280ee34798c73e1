import { definePuzzles, ms, not, now, run, say, second, set } from '#/course/author';
import scenario, { deadlinePropagation, shortQueue } from './scenario';

const skipBelow = (minRemainingUs: number) => ({ ...deadlinePropagation, params: { minRemainingUs } });

/** Late in the run, so that the last frame still shows who was served. */
const rush = [
  { at: 3200 * ms, command: set('callsPerSecond', 300) },
  { at: 3400 * ms, command: set('callsPerSecond', 50) },
];

const answersTooFew = not(run.measures('goodput', [3, 5], { atLeast: 25 }));
const rejectsSome = not(run.measures('errors', [0, 5], { atMost: 0 }));

export default definePuzzles({
  kind: 'defend',
  id: 'skip-late-work',
  replaces: ['still-waiting'],
  title: 'Work for users who still wait',
  rules:
    'A database gets 50 users per second, and each waits up to 1 s. When requests take 36 ms, serve 25 users per second. When they take 12 ms, serve all, even a sudden rush of 60. Choose which late requests to skip, and the queue’s size.',
  concept: 'Deadlines with a margin',
  hints: [
    'The database takes the oldest request. How much time must be left, so that the answer arrives before the user leaves?',
    'In the rush, the last user waits about 0.5 s in the queue. That request needs room.',
  ],
  scenario: {
    ...scenario,
    script: scenario.script?.map((slowdown) => ({ ...slowdown, at: 0 })),
    stop: { atUs: 5 * second },
    playbackUsPerSecond: 800 * ms,
  },
  variant: { params: { workDistribution: 'constant' } },
  choices: [
    {
      label: 'Skip if time left is under',
      options: [
        { id: 'never', label: 'Never', variant: {} },
        { id: 'expired', label: '0 ms', variant: skipBelow(0) },
        { id: 'small', label: '20 ms', variant: skipBelow(20 * ms) },
        { id: 'large', label: '100 ms', variant: skipBelow(100 * ms) },
      ],
    },
    {
      label: 'Room in the queue',
      options: [
        { id: 'short', label: '10 requests', variant: shortQueue },
        { id: 'long', label: '100 requests', variant: { knobs: { 'queue-capacity': 100 } } },
      ],
    },
  ],
  trials: [
    {
      title: 'A slow day',
      outcomes: [
        {
          when: [answersTooFew],
          text: 'Started too late: {measure} in time',
          status: 'degraded',
          unit: '#',
          reaction: { person: 'User', mood: 'annoyed', says: 'I gave up!' },
        },
        {
          when: [not(answersTooFew)],
          text: 'Little waste: {measure} in time',
          status: 'ok',
        },
      ],
      failures: [
        say(
          'Answers fell to {measure}. The database started requests that were nearly late, and finished most after the user had left.',
          answersTooFew,
          now.params({ propagatesDeadline: true }),
        ),
        say(
          'Answers fell to {measure}. Requests waited over 1 s in the queue, so the database worked for users who had left.',
          answersTooFew,
        ),
      ],
      success:
        'Answers stayed at {measure}, all that the slow database can do. It rejected the other requests.',
    },
    {
      title: 'A short rush',
      variant: { knobs: { slowdown: 1 }, script: rush },
      outcomes: [
        {
          when: [rejectsSome, now.params({ queueCapacity: 10 })],
          text: '10 places: too few for the rush',
          status: 'degraded',
          reaction: { person: 'User', mood: 'annoyed', says: 'I had time to wait!' },
        },
        {
          when: [not(rejectsSome)],
          text: 'The rush fit in the queue: all answered',
          status: 'ok',
          reaction: { person: 'User', mood: 'pleased', says: 'In time!' },
        },
      ],
      failures: [
        say(
          'In the rush, users found the queue full. The database could have answered them all in time.',
          rejectsSome,
        ),
      ],
      success: 'Every user got an answer. The queue held the rush until the database had time for it.',
    },
  ],
  explanation:
    'Start a request only if it can finish in time: 100 ms is enough even for a slow day. A short queue also prevents wasted work, but it counts requests, not time. So it rejects a crowd that the fast database could serve.',
});
