import { bothWays, constantLatency, ms, numbers, rule, run, second } from '#/course/author';
import { control, formatCount, type PictureRun, picture, type Span } from '#/course/author/pictures';
import type { LedgerEntry } from '#/protocols/orders/types';
import { fiveOrders, withDeployTimes } from './scenario';

const END_US = 7 * second;
/** A pizza is drawn this long. */
const PIZZA_US = 400 * ms;

const parts = {
  old: { tone: 'plain', look: 'tint' },
  new: { tone: 'stored', look: 'tint' },
  both: { tone: 'ok', look: 'tint' },
  delivered: { label: 'pizza with an address', tone: 'ok' },
  lost: { label: 'pizza without an address', tone: 'harm' },
} as const;

type Part = keyof typeof parts;
const NAMES = { old: 'address', new: 'deliverTo', both: 'both names' };

/** Returns the periods in which a node uses each name. The kitchen writes to its disk whenever that changes. */
function getNames(changes: readonly { readonly at: number }[]): Span<Part>[] {
  const phases = changes.length > 1 ? (['old', 'both', 'new'] as const) : (['old', 'new'] as const);
  return phases.map((phase, i) => ({
    fromUs: changes[i - 1]?.at ?? 0,
    parts: [[phase, changes[i]?.at ?? END_US]],
    text: NAMES[phase],
  }));
}

const deployments = {
  parts,
  fromUs: 0,
  untilUs: END_US,
  rows(facts: PictureRun) {
    const getWrites = (app: string) => getNames(facts.effects('field').filter(({ node }) => node === app));
    const getPizzas = (app: string) =>
      facts
        .effects<LedgerEntry>('ledger')
        .filter(({ value }) => value.from === app)
        .map(
          ({ at, value }): Span<Part> => ({
            fromUs: at,
            parts: [[value.to === null ? 'lost' : 'delivered', at + PIZZA_US]],
          }),
        );
    return [
      { label: 'Phone writes', spans: getWrites('phone') },
      { label: 'Web writes', spans: getWrites('web') },
      { label: 'Sam reads', spans: getNames(facts.effects('reads')) },
      { label: 'Phone pizzas', spans: getPizzas('phone') },
      { label: 'Web pizzas', spans: getPizzas('web') },
    ];
  },
};

const describeLost = (facts: PictureRun) =>
  facts.number('lost') > 0
    ? `${formatCount(facts.number('lost'), 'pizza has', 'pizzas have')} no address.`
    : 'Every pizza has an address.';

const DEPLOY_US = 3 * second;
const baked = { type: 'persisted', key: 'ledger' } as const;
const orderArrives = (message: number) =>
  ({ type: 'delivered', kind: 'order', from: 'phone', message }) as const;
/** The phone's orders that leave each second from 1.1 s to 3.1 s. */
const [BEFORE, ACROSS, AFTER] = [2, 3, 4];

export const inFlight = picture.timeline({
  variant: { ...withDeployTimes(3, 3, 3), params: fiveOrders },
  lanes: ['phone', 'kitchen'],
  from: 900 * ms,
  until: 5100 * ms,
  isToScale: true,
  messages: {
    order({ nth, body }) {
      if (nth < BEFORE || nth > AFTER) return null;
      return 'address' in Object(body) ? NAMES.old : NAMES.new;
    },
  },
  bands: ['phone', 'kitchen'].flatMap((row) => [
    { text: 'old code', tone: 'plain', row, from: 0, until: DEPLOY_US } as const,
    { text: 'new code', tone: 'stored', row, from: DEPLOY_US } as const,
  ]),
  notes: [
    {
      at: orderArrives(ACROSS),
      title: 'Too late.',
      text: 'Sam now reads only “deliverTo”.',
      tone: 'harm',
    },
  ],
  verdict: (facts) => [describeLost(facts), 'Old code sent its order, and new code read it.'],
  caption: 'Three of the phone’s orders, which travel for 1.7 s. Both sides deploy at exactly 3 s.',
  checks: [
    { expect: [run.counts('lost', 1), run.inOrder(orderArrives(BEFORE), { ...baked, contains: null })] },
  ],
});

export const threeSteps = picture.callTree({
  controls: { overlap: control.slider('Reads both for', [0, 1, 2, 3, 4], { start: 3, unit: 's' }) },
  variant: ({ overlap }) => ({ ...withDeployTimes(2, 4, 2, overlap), params: fiveOrders }),
  timeline: deployments,
  verdict: (facts) => [
    describeLost(facts),
    facts.number('lost') > 0
      ? 'Sam removes the old name while orders still use it.'
      : 'Both apps switch while Sam reads both names.',
  ],
  caption:
    'The web shop is early, and the phone app is late and slow. Less than 3 s of reading both names loses an address.',
  checks: [
    { at: { overlap: [3, 4] }, expect: numbers({ lost: 0 }) },
    { where: ({ overlap }) => overlap < 3, expect: numbers({ lost: { atLeast: 1 } }) },
  ],
});

const setPhoneLatency = (at: number, latencyUs: number) => ({
  at,
  command: rule(bothWays('phone', 'kitchen'), constantLatency(latencyUs)),
});

export const gap = picture.timeline({
  variant: {
    ...withDeployTimes(1, 8, 1, 2.5),
    params: { orders: 2, initialDelayUs: 1100 * ms, extendsDualRead: true },
    script: [setPhoneLatency(0, 100 * ms), setPhoneLatency(2 * second, 2 * second)],
  },
  lanes: ['phone', 'kitchen'],
  from: second,
  until: 4600 * ms,
  isToScale: true,
  messages: { order: () => NAMES.old },
  bands: [{ text: '2.5 s of silence', tone: 'waiting', row: 'kitchen', from: 1200 * ms, until: 3700 * ms }],
  notes: [{ at: orderArrives(2), title: 'Too late.', text: 'Sam has removed “address”.', tone: 'harm' }],
  verdict: (facts) => [describeLost(facts), 'Sam can’t count an order that is on its way.'],
  caption: 'Two orders leave 1 s apart, and arrive almost 3 s apart.',
  checks: [
    {
      expect: [run.counts('lost', 1), run.inOrder({ type: 'timer fired', node: 'kitchen' }, orderArrives(2))],
    },
  ],
});

export const overlap = picture.curve({
  x: {
    label: 'Sam deploys at',
    values: Array.from({ length: 13 }, (_, i) => 2 + i / 2),
    start: 5,
    unit: 's',
    mark: { value: 6, text: 'the apps deploy' },
  },
  controls: { reads: control.choice('Sam reads', { one: 'One name', both: 'Both for 3 s' }, 'both') },
  variant: ({ reads, x }) => withDeployTimes(x, 6, 6, reads === 'both' ? 3 : 0),
  plots: [
    {
      title: 'Pizzas without an address',
      value: (facts) => facts.number('lost'),
    },
  ],
  verdict: (facts, { reads }) => [
    describeLost(facts),
    reads === 'one'
      ? 'With one name at a time, no moment is safe.'
      : `The arriving orders change their name ${facts.number('lost') > 0 ? 'outside' : 'inside'} the overlap.`,
  ],
  caption:
    'Drag along either line. With one name, the count falls from 10 to 1, but never to 0. With both names for 3 s, any time from 4.5 s to 6.5 s is safe.',
  checks: [
    { at: { reads: 'one' }, expect: numbers({ lost: { atLeast: 1 } }) },
    { at: { reads: 'one', x: 2 }, expect: numbers({ lost: 10 }) },
    { at: { reads: 'one', x: 6.5 }, expect: numbers({ lost: 1 }) },
    { at: { reads: 'both' }, where: ({ x }) => x >= 4.5 && x <= 6.5, expect: numbers({ lost: 0 }) },
  ],
});
