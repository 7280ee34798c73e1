import {
  adapt,
  crash,
  definePuzzles,
  goal,
  keyMoment,
  ms,
  not,
  now,
  restart,
  run,
  say,
  sayMissed,
  sayTiming,
  second,
  used,
} from '#/course/author';
import brief from './brief';
import {
  answersRepeat,
  bringsNewKey,
  chargeOf,
  chargesBothKeys,
  chargesOneKeyTwice,
  deliversNoTry,
  hasForgotten,
  hasGivenUp,
  overcharged,
  paysNothing,
  paysOnce,
  paysTooMuch,
  runsTwoCharges,
  sendsNothing,
  tryArrives,
} from './conditions';
import reloadBrief from './reload-brief';
import scenario, { liveScenario, pressAgain } from './scenario';
import timeline, { overtaking } from './timeline';

const network = { holds: ['order', 'confirmation'], untilUs: 1000 * ms, opening: ['wait'] };

const crashNow = { id: 'crash', label: 'Crash Payments', commands: [crash('till'), restart('till')] };

const hasReceipt = run.counts('receipts', 1);
const isPaidTwice = run.counts('paid', 20);
const arrivalOf = (message: number) => ({ ...tryArrives, message });
const chargesNewKeyFirst = keyMoment(
  { after: chargeOf(2) },
  'Key 2 is charged, but key 1 is still to come.',
  paysOnce,
);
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
      'Each press of Pay gets an ID, called a key, and the service, Payments, charges only for a new key. Without a receipt, Nora’s phone retries once. If it gives up, she presses again.',
    rules: 'Make Nora pay $20 for one $10 pizza.',
    concept: 'One key per purchase',
    hints: [
      'Payments recognises the phone’s retry. Which request would it not recognise?',
      'Let the first payment through. Then drop both receipts, so that Nora’s phone gives up.',
    ],
    scenario: liveScenario,
    variant: { knobs: { crashes: false, retries: 1 }, params: { timeoutUs: 200 * ms }, script: [pressAgain] },
    healthy: 'The service charges only for a key that it hasn’t saved.',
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
      {
        ...say(
          'No receipt came in time, so Nora pressed Pay again. To Payments, key 2 is a new purchase.',
          ...chargesBothKeys,
        ),
        keyMoment: bringsNewKey,
      },
      {
        ...say(
          'Two tries with one key arrived before that key was saved. You have found the next puzzle’s bug.',
          chargesOneKeyTwice,
        ),
        keyMoment: runsTwoCharges,
      },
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
        'Both tries carried key 1, so only one was charged. A receipt came before the phone gave up.',
        answersRepeat,
      ),
      sayTiming(
        'The first try never reached Payments, so the retry made the only charge. Can you stop the receipts instead?',
        run.has({ type: 'dropped', kind: 'order', message: 1 }),
      ),
      say(
        'The retry was lost, but the first receipt still came before the phone gave up.',
        run.has({ type: 'dropped', kind: 'order' }),
      ),
      sayTiming(
        'The crash interrupted a try before it was charged, so the other try made the only charge.',
        run.has(tryArrives, 2),
      ),
      sayMissed(
        { on: { type: 'sent', kind: 'confirmation' }, name: 'the receipt' },
        '{miss}',
        not(used('crash')),
      ),
      say('The receipt still came within 200 ms, so the phone didn’t even retry.'),
    ],
    harderGoal: {
      id: 'overtake-both-tries',
      text: 'Make Payments charge for key 2 before key 1.',
      when: [run.inOrder(chargeOf(2), chargeOf(1))],
      system: {
        scenario: adapt(liveScenario, {
          workload: [{ at: 100 * ms, node: 'phone', op: { f: 'pay', value: 10 } }],
          playbackUsPerSecond: 83 * ms,
        }),
        timeline: overtaking,
      },
      start: ['late order 1 phone>till 120ms', 'late order 2 phone>till 100ms'],
      prompt: 'Here Nora gets a receipt in time. Drag an arrow’s head along the timeline to make it later.',
      hint: 'Two tries carry key 1, and either can be charged. Key 2 must overtake both.',
      solution: ['late order 1 phone>till 600ms', 'late order 2 phone>till 550ms'],
      outcomes: [
        { ...overcharged, when: [run.inOrder(chargeOf(1), chargeOf(2))], text: 'Key 1 was charged first' },
        { when: [paysOnce], text: 'Only key 1 was charged', status: 'ok' },
      ],
      explanations: [
        {
          ...say(
            'Giving up cancels no try. Both came late, and so close together that each found key 1 unsaved.',
            chargesOneKeyTwice,
          ),
          keyMoment: chargesNewKeyFirst,
        },
        {
          ...say(
            'Nothing was charged yet when Nora pressed again. But giving up doesn’t cancel a try that is on its way.',
          ),
          keyMoment: chargesNewKeyFirst,
        },
      ],
      misses: [
        sayTiming('A receipt came before the phone gave up, so Nora never pressed again.', not(hasGivenUp)),
        sayTiming(
          'The retry carries key 1 too, and it reached Payments {gap} before key 2.',
          run.inOrder(arrivalOf(2), arrivalOf(3)),
        ),
        sayTiming(
          'The first try reached Payments {gap} before key 2.',
          run.inOrder(arrivalOf(1), arrivalOf(3)),
        ),
      ],
    },
  },
  {
    kind: 'break',
    id: 'beat-the-key',
    title: 'Beat the key: charge Nora twice',
    situation:
      'Nora’s $10 payment and its retry carry the same ID, called a key. If that key isn’t saved yet, the payment service charges the card, which takes 80 ms, and then saves the key.',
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
    rules: 'Get Nora a receipt without a charge. You may crash Payments once, and it restarts.',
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
      goal('Nora isn’t charged', 'The pizza isn’t free', ...isUnpaid),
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
