import { definePuzzles, ms, run, say, withoutNodes } from '#/course/author';
import scenario, { adaptiveTimeout } from './scenario';

export default definePuzzles({
  kind: 'break',
  id: 'stretch-the-timeout',
  title: 'Teach the app to wait too long',
  rules:
    'The app sends four orders, 400 ms apart. Its timeout starts at 1 s. The first receipt sets the timeout for new orders to three times its round trip. Later receipts count much less.',
  concept: 'Adaptive timeout',
  hints: [
    'The first receipt that arrives must be slow, but not so slow that its order times out.',
    'Three times 800 ms is enough. The new timeout shows with the next order.',
  ],
  scenario: withoutNodes(scenario, 'office', 'train'),
  variant: { ...adaptiveTimeout, params: { initialDelayUs: 0, intervalUs: 400 * ms } },
  network: { holds: ['confirmation'], untilUs: 1300 * ms },
  goals: [
    say('A timeout of 2 s or more', run.counts('timeoutMs', { atLeast: 2000 })),
    say('No order times out', run.counts('alarms', 0)),
  ],
  explanations: [
    say(
      'You held the first receipt for 800 ms, just within the timeout, and the app took that for normal. If Sam crashes, a new order now waits over 2 s. An adaptive timeout is only as good as its measurements, so give it a maximum too.',
    ),
  ],
  deadEnds: [
    say('The first order got no receipt within 1 s, so it timed out.', run.counts('alarms', { atLeast: 1 })),
    say('That receipt took 400 ms or less. Three times that is under 2 s, and the others can’t add enough.'),
  ],
});
