import { definePuzzles, lose, message, ms, run, say } from '#/course/author';
import scenario from './scenario';

const failures = [
  say('The card was never charged, and the browser has given up.', run.counts('charges', 0)),
  say('The card was charged twice: the first request had arrived.', run.counts('charges', 2)),
];

export default definePuzzles(
  {
    kind: 'break',
    id: 'pay-twice',
    title: 'Make the customer pay twice',
    rules:
      'You are the network: messages wait for your tap, and time stands still until you press Wait. If the browser’s timer (the ring) ends without a receipt, it asks once more.',
    concept: 'A retry is a second request',
    hints: ['You don’t have to deliver every message. What does the browser do if it hears nothing?'],
    isTutorial: true,
    scenario,
    variant: { knobs: { retries: 1 } },
    network: { holds: ['charge', 'receipt'], untilUs: 500 * ms, opening: ['wait'] },
    goals: [say('$20 is charged', run.counts('charges', 2))],
    explanations: [
      say(
        'The card was already charged, but the browser heard only silence. A missing receipt looks exactly like a missing request, so it asked again, and the service charged again.',
        run.inOrder({ type: 'persisted' }, { type: 'timer fired' }),
      ),
      say(
        'The first request was only slow. The browser can’t tell slow from lost, so it asked again, and the service charged for both requests.',
      ),
    ],
    deadEnds: [
      say('The browser has its receipt, so it will never ask again.', run.hasFacts({ response: 'receipt' })),
    ],
  },
  {
    kind: 'defend',
    id: 'exactly-once',
    title: 'Charge exactly once',
    rules:
      'Now you write the browser. The network loses either the first request or the first receipt. You can’t change the service, which charges for every request. Test both browsers.',
    concept: 'At most once or at least once',
    hints: ['What does the browser see on each of the two days? Can any rule tell them apart?'],
    isDilemma: true,
    scenario: { ...scenario, playbackUsPerSecond: 70 * ms },
    variant: { knobs: { 'replies-lost': 0 } },
    choices: [
      {
        label: 'After a timeout, the browser…',
        options: [
          { id: 'give-up', label: 'Gives up', variant: { knobs: { retries: 0 } } },
          { id: 'retry', label: 'Asks again', variant: { knobs: { retries: 1 } } },
        ],
      },
    ],
    trials: [
      {
        title: 'Request lost',
        variant: { script: [lose(message('browser', 'payment', 'charge'), 25 * ms)] },
        failures,
        success: 'One charge: the retry replaced the lost request.',
      },
      {
        title: 'Receipt lost',
        variant: { script: [lose(message('payment', 'browser', 'receipt'), 25 * ms)] },
        failures,
        success: 'One charge, although the browser doesn’t know it.',
      },
    ],
    explanation:
      'The browser hears the same silence on both days, so any rule is wrong on one of them. It can risk no charge, or two. For exactly one, the service must help, by recognising a repeated request.',
  },
);
