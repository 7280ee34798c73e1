import { definePuzzles, ms, now, run, say } from '#/course/author';
import scenario, { oneRequest, parallelRequests } from './scenario';

const isLate = run.violates('the menu loads within 1 s');

const failures = [
  say(
    'Nora waited {ms} ms. There was only one round trip, but the server made {all} dishes one after another, which took {workMs} ms.',
    isLate,
    now.params({ strategy: 'batched' }),
  ),
  say(
    'Nora waited {ms} ms, although the server worked for {workMs} ms. The phone still made {trips} round trips, one after another.',
    isLate,
  ),
];

export default definePuzzles({
  kind: 'defend',
  id: 'fast-menu',
  title: 'Load the menu within 1 s',
  rules:
    'Nora’s phone asks for up to 30 dishes, one after another. Each request takes 170 ms of travel, plus 40 ms of server work for each dish in it. Requests don’t slow each other down.',
  concept: 'Critical path',
  hints: [
    'For each change, ask which steps still wait for each other. Add up their times.',
    'How long do 30 round trips take? And how long does one request with 30 dishes take?',
  ],
  scenario: { ...scenario, playbackUsPerSecond: 200 * ms },
  variant: { knobs: { work: 40 } },
  choices: [
    {
      label: 'Make one change',
      options: [
        { id: 'faster', label: 'Make the server 10× faster', variant: { knobs: { work: 4 } } },
        { id: 'parallel', label: 'Send all requests at once', variant: parallelRequests },
        { id: 'cache', label: 'Cache all dishes on the server', variant: { knobs: { work: 0 } } },
        { id: 'batched', label: 'Put all dishes in one request', variant: oneRequest },
      ],
    },
  ],
  trials: [
    { title: '12 dishes', failures, success: 'Nora waited {ms} ms. She paid for the distance only once.' },
    {
      title: '30 dishes',
      variant: { knobs: { dishes: 30 } },
      failures,
      success: 'Nora waited {ms} ms again, because no dish waited for another.',
    },
  ],
  explanation:
    'The longest chain of steps that wait for each other sets the time. Yours is one round trip and one dish. A batch saves the round trips too, with fewer requests. It would be just as fast if the server made its dishes in parallel.',
});
