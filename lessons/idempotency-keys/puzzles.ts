import { crash, definePuzzles, goal, ms, now, restart, run, say } from '#/course/author';
import brief from './brief';
import scenario from './scenario';

const network = { holds: ['order', 'confirmation'], untilUs: 1000 * ms, opening: ['wait'] };

const crashNow = { id: 'crash', label: 'Crash Payments', commands: [crash('till'), restart('till')] };

const hasReceipt = run.counts('receipts', 1);
const isPaidTwice = run.counts('paid', 20);
const isUnpaid = [run.counts('paid', 0), now.node('till', { timers: [] })];

const otherOutcomes = [
  {
    when: [run.counts('paid', 10), hasReceipt],
    decidedBy: [{ type: 'persisted', node: 'till' }],
    text: 'Charged once: $10',
    status: 'ok',
    reaction: { person: 'Nora', mood: 'pleased', says: 'One pizza, one charge!' },
  },
  {
    when: [run.counts('paid', 10)],
    decidedBy: [{ type: 'persisted', node: 'till' }],
    text: 'Charged once: $10',
    status: 'ok',
  },
  { when: isUnpaid, text: 'No charge, and no receipt', status: 'degraded' },
  { when: [run.counts('paid', 0)], text: 'The charge is still running', status: 'ok' },
] as const;

export default definePuzzles(
  {
    kind: 'break',
    id: 'beat-the-key',
    title: 'Beat the key: charge Nora twice',
    rules:
      'Nora’s $10 payment and its retry carry the same ID, called a <Term name="idempotency key">key</Term>. Payments skips a request if its key is saved. If not, it charges the card, which takes 80 ms, and then saves the key. Get her charged twice. You decide when each message arrives.',
    concept: 'Check-then-act race',
    hints: [
      'While a charge is running, its key isn’t saved yet.',
      'Payments must get both requests at about the same time. Where can the first wait for the second?',
    ],
    scenario,
    outcomes: [
      {
        when: [isPaidTwice],
        decidedBy: [{ type: 'delivered', kind: 'order' }],
        text: 'One key, but $20 charged',
        status: 'violated',
        reaction: { person: 'Nora', mood: 'upset', says: 'My card bill says $20!' },
      },
      ...otherOutcomes,
    ],
    variant: { knobs: { retries: 1 } },
    network,
    goals: [goal('Nora pays $20', 'Nora didn’t pay twice', isPaidTwice)],
    oldTrick: {
      moves: ['deliver order 1 phone>till', 'wait', 'wait', 'deliver order 2 phone>till'],
      text: 'Keeping the receipt back isn’t enough: Payments recognises the retry by its key.',
    },
    explanations: [
      say(
        'You held the first request until its retry caught up. Both looked for the key before either had saved it, so both charged. A key alone isn’t enough when two requests run at the same time.',
      ),
    ],
    deadEnds: [
      say('The key is saved, so Payments will recognise the other request.', run.counts('paid', 10)),
      say('The charge takes 80 ms, so its key is saved before the phone retries.', run.counts('tries', 1)),
    ],
    fix: { variant: { knobs: { 'saves-key': 'with the work' } } },
  },
  {
    kind: 'break',
    id: 'unpaid-pizza',
    replaces: ['free-pizza'],
    title: 'Get Nora a free pizza',
    rules:
      'Nora is paying $10, and her phone retries once. Payments first saves the request’s <Term name="idempotency key">key</Term>, and then charges. For a saved key, it only sends a receipt. Get her one without a charge. You may delay messages, and crash Payments once. It then restarts.',
    concept: 'Non-atomic writes',
    hints: ['Payments takes a saved key as proof of a charge. When is that false?'],
    scenario,
    outcomes: [
      {
        when: [hasReceipt, ...isUnpaid],
        decidedBy: [{ type: 'crashed' }],
        text: 'A receipt, but $0 charged',
        status: 'violated',
        reaction: { person: 'Nora', mood: 'pleased', says: 'Free pizza!' },
      },
      ...otherOutcomes,
    ],
    variant: { knobs: { retries: 1, 'saves-key': 'before the work' } },
    network: { ...network, actions: [crashNow] },
    goals: [
      goal('Nora has a receipt', 'Nora has no receipt', hasReceipt),
      goal('No charge, done or running', 'The pizza isn’t free', ...isUnpaid),
    ],
    oldTrick: {
      moves: ['wait', 'deliver order 1 phone>till', 'deliver order 2 phone>till', 'wait'],
      text: 'The race is gone: the first request claims the key at once, and Nora pays $10.',
    },
    explanations: [
      say(
        'Payments saved the key, and crashed before it charged. For the other request, it took the key as proof of a charge. A crash can fall between any two separate writes, whichever comes first.',
      ),
    ],
    deadEnds: [
      say('The card has been charged, and nothing takes that back.', run.counts('paid', 10)),
      say('That crash came before the key was saved, so the next request is charged normally.'),
    ],
    fix: { variant: { knobs: { 'saves-key': 'with the work' } } },
  },
  brief,
);
