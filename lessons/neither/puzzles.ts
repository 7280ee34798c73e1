import { definePuzzles, goal, lose, message, ms, run, say } from '#/course/author';
import scenario from './scenario';

const failures = [
  say('The card was never charged, and the browser has given up.', run.counts('charges', 0)),
  say('The card was charged twice: the first request had arrived.', run.counts('charges', 2)),
];

const outcomes = [
  {
    when: [run.counts('charges', 2)],
    decidedBy: [{ type: 'delivered', kind: 'charge' }],
    text: '$20 charged for a $10 pizza',
    status: 'violated',
    reaction: { person: 'Nora', mood: 'upset', says: 'My card bill says $20!' },
  },
  {
    when: [run.counts('charges', 1), run.hasFacts({ response: 'receipt' })],
    decidedBy: [
      { type: 'delivered', kind: 'receipt', nth: 1 },
      { type: 'sent', kind: 'charge' },
    ],
    text: 'Charged once: $10',
    status: 'ok',
    reaction: { person: 'Nora', mood: 'pleased', says: 'I have my receipt!' },
  },
  {
    when: [run.counts('charges', 1)],
    decidedBy: [
      { type: 'delivered', kind: 'receipt', nth: 1 },
      { type: 'sent', kind: 'charge' },
    ],
    text: 'Charged once: $10',
    status: 'ok',
    reaction: { person: 'Nora', mood: 'waiting', says: 'Did my payment work?' },
  },
  {
    when: [run.counts('charges', 0)],
    decidedBy: [{ type: 'sent', kind: 'charge' }],
    text: 'No payment, so no pizza',
    status: 'degraded',
    reaction: { person: 'Nora', mood: 'annoyed', says: 'Where is my pizza?' },
  },
] as const;

export default definePuzzles(
  {
    kind: 'break',
    id: 'pay-twice',
    title: 'Make the customer pay twice',
    rules:
      'Nora is paying $10. If her browser’s timer (the ring) ends without a receipt, it asks once more. Get her charged twice. You are the network: messages wait for your tap, and time stands still until you press Wait.',
    concept: 'A retry is a second request',
    hints: ['You don’t have to deliver every message. What does the browser do if it hears nothing?'],
    isTutorial: true,
    scenario,
    variant: { knobs: { retries: 1 } },
    network: { holds: ['charge', 'receipt'], untilUs: 500 * ms, opening: ['wait'] },
    goals: [goal('$20 is charged', 'The customer didn’t pay twice', run.counts('charges', 2))],
    outcomes,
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
      'You are Nora’s browser, paying $10, and no receipt comes. The network has lost either your request or its receipt. The service charges for every request that it gets. Nora should pay exactly once. Do you ask again?',
    concept: 'At most once or at least once',
    hints: ['What does the browser see if the request is lost? And if the receipt is lost?'],
    isDilemma: true,
    viewpoint: { nodes: ['browser'], atUs: 150 * ms },
    outcomes,
    scenario: { ...scenario, playbackUsPerSecond: 70 * ms },
    variant: { knobs: { 'replies-lost': 0 } },
    choices: [
      {
        label: 'You still have to choose.',
        options: [
          { id: 'give-up', label: 'Don’t ask again', variant: { knobs: { retries: 0 } } },
          { id: 'retry', label: 'Ask again', variant: { knobs: { retries: 1 } } },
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
      'The browser hears the same silence in both worlds, so any rule is wrong in one of them. It can risk no charge, or two. For exactly one, the service must help, by recognising a repeated request.',
  },
);
