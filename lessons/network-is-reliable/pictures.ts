import { delay, inFlight, message, ms, now, numbers, run, type Variant } from '#/course/author';
import {
  control,
  formatCount,
  type PictureRun,
  picture,
  still,
  type Wording,
} from '#/course/author/pictures';
import { hasOrder, hasPizzas } from './conditions';
import * as variants from './scenario';

const DESIGNS = {
  once: variants.sentOnce,
  repeat: variants.noDeduplication,
  remember: variants.deduplicated,
};

const withLoss = (design: keyof typeof DESIGNS, lost: number): Variant => ({
  ...variants.twentyOrders,
  knobs: { ...DESIGNS[design].knobs, lost },
});

const countRepeats = (facts: PictureRun) =>
  facts.count({ type: 'delivered', kind: 'order' }) - facts.number('orders');

function describePizzas(facts: PictureRun): Wording {
  const [extra, missing] = [facts.number('extra'), facts.number('missing')];
  const headline = `20 orders, ${facts.number('pizzas')} pizzas.`;
  if (extra > 0) return [headline, `Sam also baked ${formatCount(extra, 'duplicate')}.`];
  if (missing > 0) return [headline, `${formatCount(missing, 'order')} never reached Sam.`];
  if (countRepeats(facts) === 0 && facts.count({ type: 'dropped', kind: 'confirmation' }) > 0)
    return [headline, 'Every order arrived, but not every confirmation.'];
  return countRepeats(facts) > 0
    ? [headline, `Sam recognised ${formatCount(countRepeats(facts), 'duplicate')} by the message ID.`]
    : [headline, 'Every order arrived once.'];
}

function formatMismatch(extra: number, missing: number): string {
  if (extra > 0) return `${extra} too many`;
  if (missing > 0) return `${missing} missing`;
  return 'One pizza each';
}

export const exactlyOnce = picture.curve({
  x: { label: 'Messages lost', values: [0, 5, 10, 15, 20, 25, 30, 35, 40, 45, 50], start: 30, unit: '%' },
  plots: [
    {
      title: 'Pizzas baked for 20 orders',
      value: (facts: PictureRun) => facts.number('pizzas'),
    },
  ],
  tally: (facts: PictureRun) => {
    const [extra, missing] = [facts.number('extra'), facts.number('missing')];
    return {
      text: formatMismatch(extra, missing),
      groups: [
        { count: facts.number('pizzas') - extra, tone: 'ok' },
        { count: extra, tone: 'harm' },
        { count: missing, tone: 'failed', isHollow: true },
      ] as const,
    };
  },
  verdict: describePizzas,
  controls: {
    design: control.choice(
      'Design',
      { once: 'Send once', repeat: 'Repeat', remember: 'Repeat + IDs' },
      'remember',
    ),
  },
  variant: ({ design, x }) => withLoss(design, x),
  caption:
    'Each dot is a run. At 30 % loss, sending once gives 15 pizzas, and repeating gives 29. With repeats and IDs, Sam always bakes 20.',
  checks: [
    { at: { design: 'once', x: 30 }, expect: numbers({ pizzas: 15 }) },
    { at: { design: 'repeat', x: 30 }, expect: numbers({ pizzas: 29 }) },
    { at: { design: 'remember' }, expect: [...numbers({ pizzas: 20, missing: 0 }), run.hasStatus('ok')] },
  ],
});

const baked = { type: 'persisted', key: 'ledger' } as const;
const bakedAgain = { ...baked, nth: 2 };
const repeatArrives = { type: 'delivered', kind: 'order', nth: 2 } as const;

const withLostConfirmation = (remembers: boolean): Variant => ({
  ...variants.oneConfirmationLost,
  knobs: { ...variants.oneConfirmationLost.knobs, ...(remembers && variants.deduplicated.knobs) },
});

const oneOrder = {
  lanes: ['app', 'kitchen'],
  messages: { order: 'order #1', confirmation: 'OK #1' },
  marks: [
    { at: baked, icon: 'pizza' },
    { at: bakedAgain, icon: 'pizza', tone: 'harm' },
  ],
} as const;

const getRepeatNote = (facts: PictureRun) =>
  facts.find(bakedAgain)
    ? ({
        at: bakedAgain,
        title: 'A second pizza.',
        text: 'Sam doesn’t check the number.',
        tone: 'harm',
      } as const)
    : ({ at: repeatArrives, title: 'No second pizza.', text: 'Sam remembers #1.', tone: 'ok' } as const);

export const lateConfirmation = picture.timeline({
  ...oneOrder,
  variant: () => ({
    ...variants.oneConfirmationLost,
    script: [inFlight(delay(message('kitchen', 'app', 'confirmation'), 80 * ms), ms)],
  }),
  notes: (facts) => [getRepeatNote(facts)],
  verdict: () => ['Two pizzas for order #1.', 'Every message arrived.'],
  caption: 'The first confirmation is still on its way when the app repeats the order.',
  checks: [{ expect: [run.has({ type: 'dropped' }, 0), run.counts('pizzas', 2)] }],
});

export const memory = picture.timeline({
  ...oneOrder,
  marks: [{ at: baked, icon: 'pizza' }],
  variant: withLostConfirmation(true),
  notes: (facts) => [getRepeatNote(facts)],
  verdict: () => ['One pizza for order #1.', 'Sam confirms both copies, and bakes only the first.'],
  caption:
    'The first confirmation is lost, so order #1 arrives twice. The second confirmation stops the repeats.',
  checks: [{ expect: [run.has({ type: 'delivered', kind: 'order' }, 2), run.counts('pizzas', 1)] }],
});

const connectionBreaks = { type: 'dropped' } as const;

export const reconnect = picture.timeline({
  ...oneOrder,
  controls: { remembers: control.toggle('Sam remembers IDs') },
  variant: ({ remembers }) => withLostConfirmation(remembers),
  until: 270 * ms,
  bands: [
    { text: 'connection 1', row: 'app', tone: 'stored', from: { type: 'sent' }, until: connectionBreaks },
    { text: 'connection 2', row: 'app', tone: 'stored', from: { type: 'sent', kind: 'order', nth: 2 } },
  ],
  notes: (facts) => [
    { at: connectionBreaks, title: 'The connection breaks.', text: 'TCP gives up.', tone: 'fault' },
    getRepeatNote(facts),
  ],
  verdict: (facts) => [
    `One order, ${facts.number('pizzas') > 1 ? 'two pizzas' : 'one pizza'}.`,
    'To TCP, the repeat on the second connection is new data.',
  ],
  caption:
    'Each connection delivers the order once, as TCP promises. The simulation stands in for the broken connection by losing the confirmation.',
  checks: [
    { expect: [run.has({ type: 'delivered', kind: 'order' }, 2)] },
    { at: { remembers: false }, expect: numbers({ pizzas: 2 }) },
    { at: { remembers: true }, expect: numbers({ pizzas: 1 }) },
  ],
});

export const sameSilence = still({
  checks: [
    {
      quote: 'Orders #1 and #3 look the same in the app.',
      expect: [
        now.node('app', { state: { orders: { 1: { status: 'timed-out' }, 3: { status: 'timed-out' } } } }),
      ],
    },
    {
      quote: 'Sam baked #1,',
      expect: [now.stores('kitchen', 'ledger', { from: 'app', orderNumber: 1, amount: 1 })],
    },
    {
      quote: 'but he never saw #3.',
      expect: [
        run.has({ type: 'sent', to: 'kitchen', contains: { from: 'app', orderNumber: 3, amount: 1 } }),
        run.has(
          { type: 'delivered', to: 'kitchen', contains: { from: 'app', orderNumber: 3, amount: 1 } },
          0,
        ),
      ],
    },
  ],
});

export const silentDuplicate = still({
  checks: [
    { quote: 'Sam baked #1 twice,', expect: [hasPizzas(1, 2)] },
    {
      quote: 'and the app shows “done” for both orders.',
      expect: [1, 2].map((number) => hasOrder(number, { status: 'confirmed' })),
    },
  ],
});
