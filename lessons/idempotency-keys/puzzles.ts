import { crash, definePuzzles, goal, ms, now, restart, run, say, sayTiming, second } from '#/course/author';
import brief from './brief';
import {
  answersRepeat,
  chargesBothKeys,
  chargesOneKeyTwice,
  deliversNoTry,
  hasForgotten,
  hasGivenUp,
  overcharged,
  paysNothing,
  paysOnce,
  paysTooMuch,
  sendsNothing,
} from './conditions';
import reloadBrief from './reload-brief';
import scenario, { liveScenario, pressAgain } from './scenario';
import timeline from './timeline';

const network = { holds: ['order', 'confirmation'], untilUs: 1000 * ms, opening: ['wait'] };

const crashNow = { id: 'crash', label: 'Crash Payments', commands: [crash('till'), restart('till')] };

const hasReceipt = run.counts('receipts', 1);
const isPaidTwice = run.counts('paid', 20);
const isUnpaid = [paysNothing, now.node('till', { timers: [] })];

const chargedOutcomes = [
  {
    when: [paysOnce, hasReceipt],
    decidedBy: [{ type: 'persisted', node: 'till' }],
    text: 'Charged once: $10',
    status: 'ok',
    reaction: { person: 'Nora', mood: 'pleased', says: 'One pizza, one charge!' },
  },
  {
    when: [paysOnce],
    decidedBy: [{ type: 'persisted', node: 'till' }],
    text: 'Charged once: $10',
    status: 'ok',
  },
] as const;

const unchargedOutcomes = [
  { when: isUnpaid, text: 'No charge, and no receipt', status: 'degraded' },
  { when: [paysNothing], text: 'The charge is still running', status: 'ok' },
] as const;

export default definePuzzles(
  {
    kind: 'live',
    id: 'pay-double',
    replaces: ['press-pay-again'],
    title: 'Make one pizza cost $20',
    situation:
      'Each press of Pay gets an ID, called a key, and Payments skips keys that it has saved. Without a receipt, Nora’s phone retries once. If it gives up, Nora presses Pay once more.',
    rules: 'Make Nora pay $20 for one $10 pizza.',
    concept: 'One key per purchase',
    hints: [
      'Payments recognises the phone’s retry. Which request would it not recognise?',
      'Let the first payment through. Then drop both receipts, so that Nora’s phone gives up.',
    ],
    scenario: liveScenario,
    variant: { knobs: { crashes: false, retries: 1 }, params: { timeoutUs: 200 * ms }, script: [pressAgain] },
    healthy: 'All is well: Payments charges $10, saves key 1, and sends a receipt.',
    slider: 'travel-time',
    timeline,
    settleUs: 2 * second,
    goal: [paysTooMuch],
    solution: ['drop confirmation 1 till>phone', 'drop confirmation 2 till>phone'],
    outcomes: [
      overcharged,
      { when: [paysOnce], text: 'Charged once', status: 'ok' },
      { when: [paysNothing], text: 'Nothing charged', status: 'degraded' },
    ],
    explanations: [
      say(
        'No receipt came in time, so Nora pressed Pay again. To Payments, key 2 is a new purchase.',
        ...chargesBothKeys,
      ),
      say(
        'Two tries with one key arrived before that key was saved. You have found the next puzzle’s bug.',
        chargesOneKeyTwice,
      ),
    ],
    misses: [
      say('Her phone was down, so it sent no payment. Let Nora pay, and attack the receipts.', sendsNothing),
      say(
        'Her phone crashed, and forgot the purchase. Keep it running, and attack the receipts.',
        hasForgotten,
      ),
      sayTiming(
        'No try reached Payments. Can you let the first one through, and stop only the receipts?',
        deliversNoTry,
      ),
      sayTiming('Payments crashed before it had finished a charge. Let it charge key 1 first.', paysNothing),
      sayTiming(
        'Her phone gave up, but Payments never charged a second key. Let Nora’s next press get through.',
        hasGivenUp,
        now.stores('till', 'keys', 1),
      ),
      sayTiming(
        'Nora pressed Pay again, but Payments had never charged key 1. Let that first charge happen.',
        hasGivenUp,
      ),
      say(
        'The key worked: Payments recognised the retry. Can you stop both receipts, so that the phone gives up?',
        answersRepeat,
      ),
      say(
        'The phone sent two tries, but Payments finished only one. Can you stop the receipts instead?',
        run.has({ type: 'sent', kind: 'order' }, 2),
      ),
      say('The receipt came within 200 ms, so the phone didn’t even retry. Can you stop the receipt?'),
    ],
  },
  {
    kind: 'break',
    id: 'beat-the-key',
    title: 'Beat the key: charge Nora twice',
    situation:
      'Nora’s $10 payment and its retry carry the same ID, called a key. Payments skips a request if its key is saved. If not, it charges the card, which takes 80 ms, and then saves the key.',
    rules:
      'Get Nora charged twice with the same <Term name="idempotency key">key</Term>. You decide when each message arrives.',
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
      ...chargedOutcomes,
      ...unchargedOutcomes,
    ],
    variant: { knobs: { retries: 1 } },
    network,
    goals: [goal('Nora pays $20', 'Nora didn’t pay twice', isPaidTwice)],
    oldTrick: {
      moves: ['deliver order 1 phone>till', 'wait', 'wait', 'deliver order 2 phone>till'],
      text: 'Stopping the receipt isn’t enough: Payments recognises the retry by its key.',
    },
    explanations: [
      say(
        'You held the first request until its retry was sent. Both looked for the key before either had saved it, so both charged. A key alone isn’t enough when two requests run at the same time.',
      ),
    ],
    deadEnds: [
      say('The key is saved, so Payments will recognise the other request.', paysOnce),
      say('The charge takes 80 ms, so its key is saved before the phone retries.', run.counts('tries', 1)),
    ],
    fix: { variant: { knobs: { 'saves-key': 'with the work' } } },
  },
  {
    kind: 'break',
    id: 'unpaid-pizza',
    replaces: ['free-pizza'],
    title: 'Get Nora a free pizza',
    situation:
      'Nora is paying $10, and her phone retries once with the same ID, or key. Payments first saves the key, and then charges. For a saved key, it only sends a receipt.',
    rules:
      'Get Nora a receipt without a charge. You deliver the messages, and may crash Payments once. It then restarts.',
    concept: 'Non-atomic writes',
    hints: ['Payments treats a saved key as proof of a charge. When is that false?'],
    scenario,
    outcomes: [
      {
        when: [hasReceipt, ...isUnpaid],
        decidedBy: [{ type: 'crashed' }],
        text: 'A receipt, but $0 charged',
        status: 'violated',
        reaction: { person: 'Nora', mood: 'calm', says: 'A receipt? But I paid nothing.' },
      },
      {
        when: [paysOnce],
        decidedBy: [{ type: 'persisted', node: 'till' }],
        text: 'Charged once: $10',
        status: 'ok',
        isFinal: true,
      },
      ...unchargedOutcomes,
    ],
    variant: { knobs: { retries: 1, 'saves-key': 'before the work' } },
    network: { ...network, actions: [crashNow] },
    goals: [
      goal('Nora has a receipt', 'Nora has no receipt', hasReceipt),
      goal('Nora will pay nothing', 'The pizza isn’t free', ...isUnpaid),
    ],
    oldTrick: {
      moves: ['wait', 'deliver order 1 phone>till', 'deliver order 2 phone>till', 'wait'],
      text: 'The race is gone: the first request claims the key at once, and Nora pays $10.',
    },
    explanations: [
      say(
        'Payments saved the key, and crashed before it charged. For the other request, it treated the key as proof of a charge. A crash can happen between any two separate writes, whichever comes first.',
      ),
    ],
    deadEnds: [
      say('The card has been charged, and nothing takes that back.', paysOnce),
      say('That crash came before the key was saved, so the next request is charged normally.'),
    ],
    fix: { variant: { knobs: { 'saves-key': 'with the work' } } },
  },
  brief,
  reloadBrief,
);
