import { defineSandbox, invoke, keyMoment, ms, not, run, say, second, used } from '#/course/author';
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
  rules: 'Try to make Nora pay twice now.',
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
      attack: ['off same-key', 'cut phone till from 160ms to 350ms'],
    },
    {
      id: 'transaction',
      label: 'Transaction',
      off: { knobs: { 'saves-key': 'before the work' } },
      attack: ['off transaction', 'crash till from 100ms to 200ms'],
    },
    {
      id: 'index',
      label: 'Unique index',
      off: { knobs: { 'saves-key': 'after the work' } },
      attack: ['off index', 'delay phone till 150ms from 0ms to 150ms'],
    },
  ],
  outcomes: [
    overcharged,
    {
      when: [hasFalseReceipt],
      text: 'A receipt without a charge',
      status: 'violated',
      reaction: { person: 'Nora', mood: 'calm', says: 'Is this receipt real?' },
    },
    { when: [paysNothing], text: 'No charge, and no pizza', status: 'uncovered' },
    {
      when: [paysOnce, not(hasReceipt)],
      text: 'One charge, but no receipt',
      status: 'uncovered',
      reaction: { person: 'Nora', mood: 'waiting', says: 'Did I pay?' },
    },
    { when: [paysOnce, deliversOneTry, not(hasSecondKey)], text: 'Nora pays once', status: 'untested' },
    { when: [paysOnce, hasGivenUp], text: 'One charge, after an error', status: 'degraded' },
    { when: [paysOnce], text: 'Nora pays once', status: 'ok' },
  ],
  reasons: [
    {
      ...say(
        'Two tries with one key both found it unsaved, and both charged. Her other press had a key of its own.',
        chargesOneKeyTwice,
        ...chargesBothKeys,
      ),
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
        'Her second press made key 2. Nothing in Payments can tell that from a second pizza.',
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
    say('Her phone was down, so it sent no payment. No key can help with that.', sendsNothing),
    say(
      'Her phone crashed, and forgot the purchase. None of these fixes saves the key on the phone.',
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
    say('Her second press made key 2. Nora was lucky: only one of the two keys was charged.', hasSecondKey),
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
      'Key 1 was already saved when it came again. Without a unique index, that was luck.',
      answersRepeat,
      used('off index'),
    ),
    say(
      'No crash fell between saving key 1 and charging. Without a transaction, that was luck.',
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
      keyMoment: keyMoment(
        { after: { type: 'sent', kind: 'order', nth: 3 } },
        'Nora presses Pay again, and this try carries key 1 too.',
        not(hasSecondKey),
      ),
    },
    {
      ...say('Both tries carried key 1, so Payments charged for only one of them.', answersRepeat),
      keyMoment: answersWithoutCharge,
    },
  ],
  goals: [
    {
      id: 'pay-triple',
      text: 'Make one pizza cost $30.',
      when: [run.counts('paid', 30)],
      hint: 'Switch off two fixes. Delay only the first try, so that it meets its retry. Then stop both receipts.',
      solution: [
        'off same-key',
        'off index',
        'delay phone till 150ms from 0ms to 150ms',
        'cut phone till from 280ms to 400ms',
      ],
    },
    {
      id: 'free-without-restart',
      text: 'Get Nora a free pizza, without restarting Payments.',
      when: [hasFalseReceipt, paysNothing, run.has({ type: 'restarted', node: 'till' }, 0)],
      hint: 'Switch the transaction off. Delay the first try, so that its retry is answered during the charge. Then crash Payments.',
      solution: ['off transaction', 'delay phone till 150ms from 0ms to 150ms', 'crash till from 280ms'],
    },
  ],
});
