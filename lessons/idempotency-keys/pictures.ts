import { delay, inFlight, message, ms, numbers, run, second, set } from '#/course/author';
import {
  control,
  type PictureCard,
  type PictureRun,
  picture,
  type Token,
  type Wording,
} from '#/course/author/pictures';
import * as variants from './scenario';

const properties = ['charged at most once', 'a receipt means a charge'];
const charged = { type: 'persisted', key: 'ledger' } as const;

const twoReceiptsLost = { crashes: false, 'no-receipts': 0.4 };

export const sameKey = picture.timeline({
  properties,
  controls: { key: control.choice('Second press', { new: 'New key', same: 'Same key' }, 'new') },
  // To Payments, a second press with the same key is one more retry.
  variant: ({ key }) => ({
    knobs: { ...twoReceiptsLost, retries: key === 'same' ? 2 : 1 },
    params: { timeoutUs: 200 * ms },
    script: [variants.pressAgain],
  }),
  lanes: ['phone', 'till'],
  messages: {
    order: ({ body }) => `pay, key ${(body as { orderNumber: number }).orderNumber}`,
    confirmation: 'receipt',
  },
  bands: (facts) => [
    { text: '$10 charged', tone: 'stored', isSolid: true, from: charged, until: { ...charged, nth: 2 } },
    ...(facts.number('paid') > 10
      ? [{ text: '$10 again', tone: 'harm' as const, isSolid: true, from: { ...charged, nth: 2 } }]
      : []),
  ],
  verdict: (facts, { key }) => [
    `Nora pays $${facts.number('paid')}.`,
    key === 'same' ? 'Payments recognises key 1.' : 'To Payments, a new key is a new purchase.',
  ],
  caption:
    'Two receipts are lost, so Nora presses Pay again. She pays twice only if that press makes a new key.',
  checks: [
    { at: { key: 'same' }, expect: numbers({ paid: 10, receipts: 1 }) },
    { at: { key: 'new' }, expect: numbers({ paid: 20, receipts: 1 }) },
  ],
});

const CHARGE: Token = { text: '$10', icon: 'banknote', tone: 'stored' };
const KEY: Token = { text: 'key 1', tone: 'stored' };
const NONE: Token = { text: 'none', look: 'hole' };

/** The service's disk at the crash, beside what Nora has paid in the end. */
function getCards(facts: PictureRun, keyTable = 'keys'): PictureCard[] {
  const crashUs = Number(facts.find({ type: 'crashed' })?.at);
  const wasSaved = (table: string) => facts.effects(table).some(({ at }) => at <= crashUs);
  const charges = facts.effects('ledger').map(() => CHARGE);
  return [
    {
      icon: 'crashed',
      title: 'At the crash',
      lists: [
        { label: 'charges', tokens: [wasSaved('ledger') ? CHARGE : NONE] },
        { label: 'saved keys', tokens: [wasSaved(keyTable) ? KEY : NONE] },
      ],
    },
    {
      icon: 'card',
      title: 'In the end',
      lists: [
        { label: 'charges', tokens: charges.length > 0 ? charges : [{ ...NONE, tone: 'harm' }] },
        { label: 'saved keys', tokens: [facts.effects(keyTable).length > 0 ? KEY : NONE] },
      ],
    },
  ];
}

function describePayment(facts: PictureRun): Wording {
  const paid = facts.number('paid');
  if (paid === 0)
    return ['Nora eats for free.', 'Her retry finds the key, and gets a receipt without a charge.'];
  if (facts.count({ type: 'sent', kind: 'order' }) === 1)
    return [`Nora pays $${paid}.`, 'The receipt had already left, so her phone doesn’t retry.'];
  return [
    `Nora pays $${paid}.`,
    Number(facts.find(charged)?.at) > Number(facts.find({ type: 'crashed' })?.at)
      ? 'Nothing was saved, so her retry makes the only charge.'
      : 'Her retry finds the key, and only gets the receipt.',
  ];
}

const crashing = { properties, after: 'The database of Payments', verdict: describePayment };

export const keyFirst = picture.crashPoint({
  ...crashing,
  code: ['await saveKey(key);', 'await charge(nora, 10);', 'reply(receipt);'],
  start: 1,
  // The model saves the key when the request arrives, and charges in a later handler.
  variant: ({ gap }) =>
    variants.withScript(
      'before the work',
      gap === 0 ? variants.crashAndRestart(0, 'order') : variants.crashAndRestart(gap - 1),
    ),
  cards: (facts) => getCards(facts),
  caption: 'Drag the crash. It does harm only between the two writes.',
  checks: [
    { at: { gap: 1 }, expect: [run.hasStatus('violated'), ...numbers({ paid: 0, receipts: 1 })] },
    { at: { gap: [0, 2, 3] }, expect: [run.hasStatus('ok'), run.counts('paid', 10)] },
  ],
});

export const oneTransaction = picture.crashPoint({
  ...crashing,
  code: [
    'BEGIN;',
    '-- unique index: a repeat fails\nINSERT INTO keys VALUES (1);',
    "INSERT INTO charges\n  VALUES ('Nora', 10);",
    'COMMIT;',
  ],
  start: 2,
  // The model's transaction is one atomic write, which happens at the commit.
  variant: ({ gap }) => variants.withScript('with the work', variants.crashAndRestart(gap === 4 ? 1 : 0)),
  cards: (facts) => getCards(facts, 'ledger'),
  caption: 'Wherever you put the crash, Nora pays $10.',
  checks: [{ expect: [run.hasStatus('ok'), ...numbers({ paid: 10, receipts: 1 })] }],
});

const countCharges = ({ nodes }: ReturnType<PictureRun['viewAt']>) =>
  (nodes.find(({ id }) => id === 'till')?.durable.ledger as readonly unknown[] | undefined)?.length ?? 0;

/** Two simultaneous tries. */
export const race = picture.interleaving({
  actors: [
    { label: 'Try 1', icon: 'mail' },
    { label: 'Try 2', icon: 'mail' },
  ],
  steps: {
    L1: { actor: 0, label: 'Look up the key' },
    C1: { actor: 0, label: 'Charge, save key' },
    L2: { actor: 1, label: 'Look up the key' },
    C2: { actor: 1, label: 'Charge, save key' },
  },
  start: 'L1 L2 C1 C2',
  stepUs: second,
  // The tries would arrive at 60 ms and 70 ms. Each is delayed until its look-up, and works until its charge.
  variant: (at) => ({
    ...variants.withScript('after the work', [
      { at: 15 * ms, command: set('timeoutUs', 5 * second) },
      inFlight(delay(message('phone', 'till', 'order', 1), at.L1 - 60 * ms), ms),
      inFlight(delay(message('phone', 'till', 'order', 2), at.L2 - 70 * ms), ms),
      { at: at.L1 - ms, command: set('workUs', at.C1 - at.L1) },
      { at: at.L2 - ms, command: set('workUs', at.C2 - at.L2) },
    ]),
    params: { timeoutUs: 10 * ms },
  }),
  properties,
  describe({ tag, before, after }) {
    if (tag.startsWith('L')) return { text: countCharges(before) > 0 ? 'found' : 'not found' };
    if (countCharges(after) > countCharges(before))
      return countCharges(after) > 1 ? { text: 'charges again', tone: 'harm' } : { text: 'charges $10' };
    return { text: 'skipped', tone: 'ok' };
  },
  state: {
    label: 'Nora has paid',
    read: ({ after }) => [
      { text: `$${10 * countCharges(after)}`, tone: countCharges(after) > 1 ? 'harm' : 'stored' },
    ],
  },
  harm: 'Charged twice',
  verdict: (facts) => [
    `Nora pays $${facts.number('paid')}.`,
    facts.number('paid') > 10
      ? 'Both tries look before either has saved the key.'
      : 'One try happens to finish before the other looks.',
  ],
  caption: 'Reorder the steps. Four of the six orderings charge Nora twice.',
  checks: [{ expect: [run.counts('paid', 20)], count: 4 }],
});

const instant = { params: { workUs: 0 } };

export const passItOn = picture.twoWorlds({
  viewer: 'your service',
  visible: [{ node: 'phone', label: 'Your service', icon: 'server' }],
  hidden: [{ node: 'till', label: 'Provider' }],
  runs: {
    'The request is lost': { ...variants.requestLost, ...instant },
    'The receipt is lost': { ...variants.receiptLost, ...instant },
  },
  messages: { order: 'pay, key 1', confirmation: 'receipt' },
  bands: [
    { text: 'started', from: { type: 'invoked' }, until: { type: 'completed' } },
    { text: 'charged', tone: 'ok', isSolid: true, from: { type: 'completed' } },
    { text: '$10 charged', tone: 'stored', isSolid: true, from: charged },
  ],
  outcome: (facts) => `Nora pays $${facts.number('paid')}.`,
  verdict: () => [
    'One charge in both worlds.',
    'Your service never learns which try made it, and doesn’t need to.',
  ],
  caption:
    'The key doesn’t tell you what happened to the first try. It makes the same retry right in both worlds.',
  checks: [{ expect: [run.hasStatus('ok'), ...numbers({ paid: 10, receipts: 1 })] }],
});
