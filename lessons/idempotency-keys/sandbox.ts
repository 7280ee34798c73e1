import { anyOf, defineSandbox, invoke, keyMoment, ms, not, run, say, second, used } from '#/course/author';
import {
  answersRepeat,
  bringsNewKey,
  charge,
  chargesBothKeys,
  chargesOneKeyTwice,
  deliversNoTry,
  hasForgotten,
  hasGivenUp,
  hasReceipt,
  overcharged,
  paysNothing,
  paysOnce,
  runsTwoCharges,
  sendsNothing,
  tryArrives,
} from './conditions';
import { liveScenario } from './scenario';
import timeline from './timeline';

const hasFalseReceipt = run.violates('a receipt means a charge');
const hasSecondKey = run.has({ type: 'sent', kind: 'order', contains: 2 });
const deliversOneTry = run.has(tryArrives, 1);
const serviceCrash = { type: 'crashed', node: 'till' } as const;
const pressesWithSameKey = keyMoment(
  { after: { type: 'sent', kind: 'order', nth: 3 } },
  'Nora presses Pay again, and this try carries key 1 too.',
  not(hasSecondKey),
);
const answersWithoutCharge = keyMoment(
  { after: { type: 'sent', kind: 'confirmation', nth: 2 } },
  'Key 1 is saved, so a second try gets no second charge.',
  paysOnce,
);

/** Nora's first press, and what she does when it times out. Scripts add up, so each waits for its own call. */
const withSecondPress = (operation: 'resend' | 'pay again') => {
  const id = `pay, then ${operation}`;
  return {
    workload: [{ id, at: 10 * ms, node: 'phone', op: { f: 'pay', value: 10 } }],
    script: [
      {
        when: { type: 'completed', op: id, observation: 'timeout' } as const,
        afterUs: 30 * ms,
        command: invoke('phone', operation, 10),
      },
    ],
  };
};

export default defineSandbox({
  replays: 'pay-double',
  attack: ['drop confirmation 1 till>phone', 'drop confirmation 2 till>phone'],
  rules: 'Try to get Nora charged wrongly.',
  healthy: 'Payments saves the charge and key 1 together, and then sends a receipt.',
  scenario: liveScenario,
  variant: {
    ...withSecondPress('resend'),
    knobs: { crashes: false, retries: 1, 'saves-key': 'with the work' },
    params: { timeoutUs: 200 * ms },
  },
  slider: 'travel-time',
  timeline,
  settleUs: 2 * second,
  switches: [
    {
      id: 'same-key',
      label: 'Keep the key',
      off: withSecondPress('pay again'),
      attack: ['off same-key', 'drop confirmation 1 till>phone', 'drop confirmation 2 till>phone'],
      round: {
        goal: 'Each press of Pay makes a new key again.',
        prompt: 'No receipt comes in time, so Nora presses Pay again. Watch which key that try carries.',
        cures: [
          {
            ...say(
              'Nora’s second press carried key 1 too. Payments had saved that key, so it sent the receipt again, without a charge.',
              hasGivenUp,
              paysOnce,
              hasReceipt,
              run.inOrder(charge, { ...tryArrives, nth: 3 }),
            ),
            keyMoment: pressesWithSameKey,
          },
        ],
      },
    },
    {
      id: 'transaction',
      label: 'Use one transaction',
      off: { knobs: { 'saves-key': 'before the work' } },
      attack: ['off transaction', 'crash till from 100ms to 150ms'],
      round: {
        goal: 'Payments saves the key first, and charges later. Get Nora a free pizza.',
        start: ['off transaction', 'crash till from 300ms to 350ms'],
        prompt: 'Payments crashes, and restarts 50 ms later. Drag the “Payments down” bar to a worse time.',
        timeline: {
          ...timeline,
          untilUs: 480 * ms,
          bars: [],
          marks: [
            { on: { type: 'persisted', key: 'keys' }, label: 'saves key 1', tone: 'stored' },
            {
              on: charge,
              label: 'commits key and charge',
              tone: 'stored',
              when: [not(used('off transaction'))],
            },
            ...timeline.marks,
          ],
        },
        misses: [
          say(
            'Payments had saved the key and charged before it crashed. Can the crash come between those two writes?',
            run.inOrder(charge, serviceCrash),
          ),
          say(
            'Payments was back before the first try arrived, so nothing interrupted its two writes. Crash it later.',
            not(run.has({ type: 'dropped' })),
            run.inOrder(serviceCrash, tryArrives),
          ),
          say(
            'Payments was down when the first try came, so it saved nothing, and the retry did it all. Crash it a little later.',
            run.has({ type: 'dropped', kind: 'order' }),
            paysOnce,
          ),
        ],
        cures: [
          {
            ...say(
              'The crash came before the commit, so neither the key nor the charge was saved. The retry found no key, and charged once.',
              run.inOrder(tryArrives, serviceCrash),
              run.inOrder(serviceCrash, charge),
              paysOnce,
            ),
            keyMoment: keyMoment(
              { after: serviceCrash },
              'Payments crashes with no key saved, and $0 charged.',
              paysNothing,
              run.has({ type: 'persisted', node: 'till' }, 0),
            ),
          },
        ],
      },
    },
    {
      id: 'index',
      label: 'Unique index',
      off: { knobs: { 'saves-key': 'after the work' } },
      attack: ['off index', 'late order 1 phone>till 170ms'],
      round: {
        goal: 'The database now accepts the same key twice. Make Nora pay twice.',
        start: ['off index', 'late order 1 phone>till 60ms'],
        prompt: 'Nora’s first try is a little late. Drag the head of its arrow, so that it meets her retry.',
        timeline: { ...timeline, untilUs: 520 * ms },
        misses: [
          say(
            'The receipt came before the phone had to retry, so there was only one try. Make it later.',
            deliversOneTry,
          ),
          say(
            'The first try had saved key 1 before the retry arrived. Let the two arrive less than 80 ms apart.',
            run.inOrder(charge, { ...tryArrives, message: 2 }),
          ),
          say(
            'Too late: the retry had already saved key 1, so the first try found it. Make them arrive closer together.',
            run.inOrder(charge, { ...tryArrives, message: 1 }),
          ),
        ],
        cures: [
          {
            ...say(
              'Both tries found no key, but the index let only one of them save key 1. The other got a receipt, and no second charge.',
              paysOnce,
              answersRepeat,
              run.inOrder({ ...tryArrives, nth: 2 }, charge),
            ),
            keyMoment: answersWithoutCharge,
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'No double charge, and no free pizza',
    keptIf: not(anyOf(...overcharged.when, hasFalseReceipt)),
    failures: [
      { ...say('One pizza cost {paid} dollars', ...overcharged.when), reaction: overcharged.reaction },
      {
        ...say('Nora got a receipt without a charge'),
        reaction: { person: 'Nora', mood: 'calm', says: 'Is this receipt real?' },
      },
    ],
  },
  price: {
    text: 'Nora gets a receipt',
    keptIf: hasReceipt,
    failures: [
      say('The payment didn’t happen', paysNothing),
      {
        ...say('Nora paid, but got no receipt'),
        reaction: { person: 'Nora', mood: 'waiting', says: 'Did I pay?' },
      },
    ],
  },
  vacuous: say('Nora’s phone sent nothing', sendsNothing),
  reasons: [
    {
      ...say(
        'Two tries with one key both found it unsaved, and both charged. Her other press had a key of its own.',
        chargesOneKeyTwice,
        ...chargesBothKeys,
      ),
      unreached:
        'The sample lacks it: off same-key, off index, delay phone till 150ms from 0ms to 150ms, cut phone till from 280ms to 400ms.',
      keyMoment: keyMoment(
        { after: { ...charge, nth: 3 } },
        'Payments has saved two keys, but made three charges.',
        ...chargesBothKeys,
        chargesOneKeyTwice,
      ),
    },
    {
      ...say(
        'Two tries looked up one key before it was saved. Without a unique index, both charged.',
        chargesOneKeyTwice,
      ),
      keyMoment: runsTwoCharges,
    },
    {
      ...say(
        'Nora’s second press made key 2, which looks like a second pizza. No receipt for either key reached her.',
        ...chargesBothKeys,
        not(hasReceipt),
      ),
      keyMoment: bringsNewKey,
    },
    {
      ...say(
        'Nora’s second press made key 2. To Payments, that looks like a second pizza.',
        ...chargesBothKeys,
      ),
      keyMoment: bringsNewKey,
    },
    {
      ...say(
        'Payments saved the key, and crashed before it charged. Another try took that key as proof of a charge.',
        hasFalseReceipt,
      ),
      keyMoment: keyMoment(
        { after: serviceCrash },
        'Payments crashes with the key saved, and $0 charged.',
        paysNothing,
        run.has({ type: 'persisted', key: 'keys' }),
      ),
    },
    say(
      'Her phone was down, so it sent no payment. Remove the crash, and attack the receipts.',
      sendsNothing,
    ),
    say(
      'Her phone crashed, and forgot the purchase. It doesn’t save its key to disk.',
      hasForgotten,
      not(hasReceipt),
    ),
    say('No try reached Payments. A key makes a retry safe, but it can’t deliver one.', deliversNoTry),
    say(
      'Payments crashed during a charge, and no later try made up for it. A key can’t make a payment succeed.',
      paysNothing,
    ),
    say(
      'A key can’t make a receipt arrive. But Payments has saved the key, so another try with it would be safe.',
      not(hasReceipt),
    ),
    say(
      'Nora was lucky: her second press made key 2, but only one of the two keys was charged.',
      hasSecondKey,
    ),
    say(
      'Every try but one was lost, so Payments never saw a key twice. Try dropping a receipt instead.',
      deliversOneTry,
      run.has({ type: 'dropped', kind: 'order' }),
    ),
    say('The receipt came before the phone had to retry. Try dropping it.', deliversOneTry),
    say(
      'The crash left neither a charge nor a key, so a later try was right to charge.',
      run.inOrder(tryArrives, serviceCrash),
      run.inOrder(serviceCrash, charge),
    ),
    say(
      'Luckily, key 1 was already saved when it came again. Without a unique index, two tries can both charge.',
      answersRepeat,
      used('off index'),
    ),
    say(
      'Luckily, no crash fell between saving key 1 and charging. Without a transaction, those are two steps.',
      answersRepeat,
      used('off transaction'),
    ),
    {
      ...say(
        'Two tries began to charge at once, but the unique index let only one of them save key 1.',
        answersRepeat,
        run.inOrder({ ...tryArrives, nth: 2 }, charge),
      ),
      keyMoment: answersWithoutCharge,
    },
    {
      ...say(
        'Her phone gave up, but Nora’s second press kept key 1. So Payments charged only once.',
        hasGivenUp,
        answersRepeat,
        run.has({ type: 'sent', kind: 'order' }, { atLeast: 3 }),
      ),
      keyMoment: pressesWithSameKey,
    },
    {
      ...say(
        'Nora pressed Pay only once. Her phone’s own retry carried key 1 too, so Payments charged once.',
        answersRepeat,
      ),
      keyMoment: answersWithoutCharge,
    },
  ],
});
