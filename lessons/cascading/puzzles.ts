import { definePuzzles, not, now, run, say, second } from '#/course/author';
import scenario from './scenario';

/** The slowdown lasts from 1 s to 10 s. */
const staysDown = not(run.measures('errors', [13, 16], { atMost: 0.02 }));
const losesCalls = not(run.measures('errors', [0, 16], { atMost: 0.02 }));

export default definePuzzles({
  kind: 'defend',
  id: 'recover',
  title: 'Let the shop recover by itself',
  rules:
    'A shop sends 50 calls per second through three services to a database that can handle 83. <Term name="timeout">Timeouts</Term> are 0.4 s. Recover within 3 s after a database slowdown. If 5 % of its requests get lost, answer 98 % of calls. Choose the retries and the queues.',
  concept: 'Retry budget',
  hints: [
    'A lost request needs a retry. But if three services each retry every request, what reaches the database?',
    'After the slowdown, the queue shrinks by at most about 30 requests per second. Until it is short, answers are too late.',
  ],
  scenario: {
    ...scenario,
    script: scenario.script?.map((slowdown) => ({ ...slowdown, at: second, durationUs: 9 * second })),
    stop: { atUs: 16 * second },
    playbackUsPerSecond: 2 * second,
  },
  variant: { params: { budgetBurst: 10, workDistribution: 'constant' } },
  choices: [
    {
      label: 'Retry a request',
      options: [
        { id: 'twice', label: 'Twice', variant: { knobs: { retries: 2 } } },
        { id: 'once', label: 'Once', variant: { knobs: { retries: 1 } } },
        { id: 'budget', label: 'Only 1 in 10', variant: { knobs: { budget: true } } },
        { id: 'never', label: 'Never', variant: { knobs: { retries: 0 } } },
      ],
    },
    {
      label: 'Queues hold',
      options: [
        { id: 'short', label: '50 requests', variant: { knobs: { 'queue-capacity': 50 } } },
        { id: 'long', label: '500 requests', variant: { knobs: { 'queue-capacity': 500 } } },
      ],
    },
  ],
  trials: [
    {
      title: 'Slow for 9 s',
      outcomes: [
        {
          when: [staysDown, now.params({ budget: false }), not(now.params({ retries: 0 }))],
          text: 'Retries refill the queue: {measure} still fail',
          status: 'violated',
          unit: '#',
        },
        {
          when: [staysDown],
          text: 'Still draining after 13 s: {measure} failed',
          status: 'degraded',
          unit: '#',
        },
        {
          when: [not(staysDown)],
          text: 'The queue emptied, and the shop recovered',
          status: 'ok',
        },
      ],
      failures: [
        say(
          'The database is fast again, but {measure} of calls still fail. Requests time out in its queue, and their retries refill it.',
          staysDown,
          now.params({ budget: false }),
          not(now.params({ retries: 0 })),
        ),
        say(
          'The shop was still failing 3 s after the slowdown. The long queue held old requests, whose callers had already given up.',
          staysDown,
        ),
      ],
      success:
        'Calls failed while the database was slow. Then its queue emptied, and users got answers again.',
    },
    {
      title: '5 % get lost',
      variant: { knobs: { slowdown: 1 }, rules: [{ from: 'stock', to: 'database', rules: { loss: 0.05 } }] },
      outcomes: [
        {
          when: [losesCalls, now.params({ retries: 0 })],
          text: 'No retries: {measure} of calls failed',
          status: 'degraded',
          unit: '#',
          reaction: { person: 'User', mood: 'annoyed', says: 'One lost request, and an error?' },
        },
        {
          when: [not(losesCalls)],
          text: 'Only {measure} of calls failed',
          status: 'ok',
        },
      ],
      failures: [
        say(
          '{measure} of calls failed, more than 2 %. Without a retry, every lost request is a failed call.',
          losesCalls,
        ),
      ],
      success: '{measure} of calls failed. Few requests were lost, so a few retries were enough.',
    },
  ],
  explanation:
    'One retry per 10 requests replaces a few lost ones. If all fail, three services turn 50 calls into about 67 requests per second, which is below 83. So the queue shrinks after the slowdown, and a short queue is soon empty.',
});
