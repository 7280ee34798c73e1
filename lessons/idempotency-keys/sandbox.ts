import { defineSandbox, invoke, ms, not, now, run, say, second } from '#/course/author';
import {
  answersRepeat,
  chargesBothKeys,
  chargesOneKeyTwice,
  deliversNoTry,
  hasForgotten,
  hasGivenUp,
  hasReceipt,
  overcharged,
  paysNothing,
  paysOnce,
  sendsNothing,
} from './conditions';
import { liveScenario } from './scenario';
import timeline from './timeline';

const hasFalseReceipt = run.violates('a receipt means a charge');
const hasSecondKey = run.has({ type: 'sent', kind: 'order', contains: 2 });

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
    { id: 'same-key', label: 'Keep the key', off: withSecondPress('pay again') },
    { id: 'transaction', label: 'Transaction', off: { knobs: { 'saves-key': 'before the work' } } },
    { id: 'index', label: 'Unique index', off: { knobs: { 'saves-key': 'after the work' } } },
  ],
  outcomes: [
    overcharged,
    {
      when: [hasFalseReceipt],
      text: 'A receipt without a charge',
      status: 'violated',
      reaction: { person: 'Nora', mood: 'calm', says: 'Is this receipt real?' },
    },
    { when: [paysOnce, hasReceipt], text: 'Nora pays once, and knows it', status: 'ok' },
    {
      when: [paysOnce],
      text: 'Nora pays once, but has no receipt',
      status: 'degraded',
      reaction: { person: 'Nora', mood: 'waiting', says: 'Did I pay?' },
    },
    { when: [paysNothing], text: 'No charge, and no pizza', status: 'degraded' },
  ],
  reasons: [
    say(
      'Two tries looked up one key before it was saved. Without a unique index, both charged.',
      chargesOneKeyTwice,
    ),
    say(
      'Her second press made key 2. Nothing in Payments can tell that from a second pizza.',
      ...chargesBothKeys,
    ),
    say(
      'Payments saved the key, and crashed before it charged. Another try took that key as proof of a charge.',
      hasFalseReceipt,
    ),
    say('Her phone was down when Nora wanted to pay, so it sent nothing.', sendsNothing),
    say(
      'Her phone crashed, and forgot the purchase. A real app must save it with its key before the first try.',
      hasForgotten,
      not(hasReceipt),
    ),
    say('No try reached Payments. A key makes a retry safe, but it can’t deliver one.', deliversNoTry),
    say('Payments crashed before it had finished a charge, and no other try replaced it.', paysNothing),
    say('Her second press made key 2. Nora was lucky: only one of the two keys was charged.', hasSecondKey),
    say(
      'No receipt reached her phone. But Payments has saved key 1, so another try with that key is safe.',
      not(hasReceipt),
    ),
    say(
      'Her phone gave up, but every try carried key 1. So Payments charged for only one of them.',
      hasGivenUp,
      answersRepeat,
    ),
    say('Both tries carried key 1, so Payments charged for only one of them.', answersRepeat),
    say(
      'A crash interrupted a try, and left neither a charge nor a key. So a later try was right to charge.',
      run.has({ type: 'timer set', node: 'till' }, { atLeast: 2 }),
      run.inOrder({ type: 'restarted', node: 'till' }, { type: 'persisted', node: 'till' }),
      run.inOrder({ type: 'timer set', node: 'till' }, { type: 'crashed', node: 'till' }),
      now.params({ deduplication: 'with the work' }),
    ),
    say(
      'The phone sent several tries, and Payments finished only one of them.',
      run.has({ type: 'sent', kind: 'order' }, { atLeast: 2 }),
    ),
    say('The receipt came before the phone had to retry.', not(hasGivenUp)),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Get one key charged twice.',
      when: [chargesOneKeyTwice],
      hint: 'Switch the index off. Delay the link by about 150 ms, and end that delay before the retry leaves.',
      solution: ['off index', 'delay phone till 150ms from 0ms to 150ms'],
    },
    {
      id: 'sandbox-2',
      text: 'With the unique index on, get Nora a free pizza.',
      when: [hasFalseReceipt, paysNothing],
      hint: 'Switch the transaction off. Crash Payments between the key and the charge, and restart it before the retry.',
      solution: ['off transaction', 'crash till from 100ms to 200ms'],
    },
  ],
});
