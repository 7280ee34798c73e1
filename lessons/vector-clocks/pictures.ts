import { delay, inFlight, message, ms, now, numbers, run } from '#/course/author';
import { control, type PictureRun, picture, still, type Token } from '#/course/author/pictures';
import type { Entry } from '#/engine/sim';
import { formatCount, formatList } from '#/engine/text';
import { type Cell, readCell } from '#/protocols/register/cell';
import type { ReplicaRecord } from '#/protocols/register/types';
import { toVersion } from './conditions';
import * as variants from './scenario';

const [ANN, BOB, CEM] = [
  { node: 'A', label: 'Ann' },
  { node: 'B', label: 'Bob' },
  { node: 'C', label: 'Cem' },
];

function getCell(record: unknown) {
  const cell = (record as ReplicaRecord).cells[''];
  if (!cell) throw new Error('The phone has no plan.');
  return cell;
}

const getStoredCell = (entry: Entry) => getCell('value' in entry && entry.value);

/** Formats counters as in the text, without the zeros: "A1 B1". */
const formatVector = (counters: readonly (number | undefined)[]): string =>
  counters.flatMap((count, i) => (count ? `${'ABC'[i]}${count}` : [])).join(' ');

function getVersion(entry: Entry): string {
  const { vector = {} } = getStoredCell(entry);
  return formatVector([vector.A, vector.B, vector.C]);
}

const chooses = (node: string, dish: string) =>
  ({ at: { type: 'persisted', node, contains: dish }, stamp: getVersion }) as const;
const arrives = (to: string, dish: string) =>
  ({ type: 'delivered', kind: 'replicate', to, contains: dish }) as const;

const getWrites = (facts: PictureRun, node: string | null) =>
  facts.finished.trace.filter((entry) => entry.type === 'persisted' && entry.node === node);
const getPlans = (entry: Entry | undefined) =>
  entry ? getStoredCell(entry).versions.map(({ value }) => String(value)) : [];

/** Says what a phone does with an update. */
function describeMerge(arrival: Entry, facts: PictureRun): string {
  const writes = getWrites(facts, arrival.node);
  const before = getPlans(writes.findLast(({ event }) => event < arrival.event));
  const after = getPlans(writes.find(({ event }) => event === arrival.event));
  const replaced = before.filter((plan) => !after.includes(plan));
  if (after.length === 0)
    return `ignores ${'body' in arrival ? readCell((arrival.body as { cell: Cell }).cell) : 'it'}`;
  if (replaced.length > 0) return `drops ${replaced.length > 1 ? 'both' : replaced[0]}`;
  return before.length > 0 ? 'keeps both' : `gets ${after[0]}`;
}

const merges = (node: string, dish: string) =>
  ({ at: arrives(node, dish), label: describeMerge, tone: 'plain' }) as const;

const outcomes = {
  label: 'Shows in the end',
  get(node: string, facts: PictureRun): Token {
    const plans = getPlans(getWrites(facts, node).at(-1));
    return { text: formatList(plans), tone: plans.length > 1 ? 'waiting' : 'ok' };
  },
};

const TOO_EARLY = [20, 30, 40, 50, 60, 70, 80, 90];
const AFTER_PIZZA = [110, 120, 130, 140, 150];

export const seen = picture.causality({
  controls: { gap: control.slider('Bob waits', [...TOO_EARLY, ...AFTER_PIZZA], { start: 50, unit: 'ms' }) },
  drag: { control: 'gap', event: 'sushi' },
  variant: ({ gap }) => ({ knobs: { version: 'siblings', gap } }),
  lanes: [ANN, BOB],
  events: {
    pizza: chooses('A', 'pizza'),
    sushi: chooses('B', 'sushi'),
    'pizza arrives': merges('B', 'pizza'),
    'sushi arrives': merges('A', 'sushi'),
  },
  messages: { replicate: '' },
  past: { of: 'sushi', label: 'What Bob had seen when he chose sushi' },
  outcomes,
  verdict: ({ run: facts, get }) =>
    facts.number('plans') > 1
      ? [
          'The conflict is found.',
          `Sushi is ${get('sushi').stamp}, without A1: Bob hadn’t seen pizza. Both plans stay.`,
        ]
      : ['Sushi replaces pizza.', `Sushi is ${get('sushi').stamp}, and the A1 says that Bob had seen pizza.`],
  numbers: ({ get }) => ({ hasA1: Number(get('sushi').stamp.includes('A1')) }),
  caption: 'Drag Bob’s choice past the arrival of Ann’s update, and watch his version.',
  checks: [
    { expect: [run.hasStatus('ok')] },
    { at: { gap: TOO_EARLY }, expect: numbers({ hasA1: 0, plans: 2 }) },
    { at: { gap: AFTER_PIZZA }, expect: numbers({ hasA1: 1, plans: 1 }) },
  ],
});

const BEFORE_SUSHI = [20, 40, 60, 80, 100];
const AFTER_SUSHI = [180, 200, 220, 240];

export const lateUpdate = picture.causality({
  controls: {
    extra: control.slider('Pizza is late by', [...BEFORE_SUSHI, ...AFTER_SUSHI], { start: 220, unit: 'ms' }),
  },
  drag: { control: 'extra', event: 'pizza reaches Cem' },
  variant: ({ extra }) => ({
    knobs: { version: 'siblings', gap: 140 },
    script: [inFlight(delay(message('A', 'C', 'replicate'), extra * ms), 5 * ms)],
  }),
  lanes: [ANN, CEM, BOB],
  events: {
    pizza: chooses('A', 'pizza'),
    sushi: chooses('B', 'sushi'),
    'sushi reaches Cem': merges('C', 'sushi'),
    'pizza reaches Cem': merges('C', 'pizza'),
  },
  messages: { replicate: ({ from, to }) => (from === 'B' && to === 'A' ? null : '') },
  outcomes,
  verdict: ({ run: facts }) =>
    getWrites(facts, 'C').length === 1
      ? ['Pizza arrives last, and is ignored.', 'Cem’s phone has A1 B1, which dominates A1.']
      : ['Pizza arrives first, and is replaced.', 'Sushi comes with A1 B1, which dominates A1.'],
  caption: 'Drag the arrival of pizza at Cem’s phone. The versions decide, so sushi wins in either order.',
  checks: [
    { expect: [run.hasStatus('ok'), run.returns('bob-chooses', 'pizza'), ...numbers({ plans: 1 })] },
    { at: { extra: BEFORE_SUSHI }, expect: [run.inOrder(arrives('C', 'pizza'), arrives('C', 'sushi'))] },
    { at: { extra: AFTER_SUSHI }, expect: [run.inOrder(arrives('C', 'sushi'), arrives('C', 'pizza'))] },
  ],
});

const AFTER_ONE = [175, 200, 225];
const AFTER_BOTH = [280, 300];

export const cemDecides = picture.causality({
  controls: { wait: control.slider('Cem waits', [...AFTER_ONE, ...AFTER_BOTH], { start: 175, unit: 'ms' }) },
  drag: { control: 'wait', event: 'tacos' },
  variant: ({ wait }) => ({
    ...variants.vectorClocks,
    script: [inFlight(delay(message('A', 'C', 'replicate'), 160 * ms), 5 * ms)],
    workload: variants.createWorkload([0, 'ann', 'pizza'], [50, 'bob', 'sushi'], [wait, 'cem', 'tacos']),
  }),
  lanes: [ANN, CEM, BOB],
  events: {
    pizza: chooses('A', 'pizza'),
    sushi: chooses('B', 'sushi'),
    tacos: chooses('C', 'tacos'),
    'tacos reach Ann': merges('A', 'tacos'),
    'tacos reach Bob': merges('B', 'tacos'),
  },
  messages: { replicate: ({ from, to }) => (from === 'C' || to === 'C' ? '' : null) },
  past: { of: 'tacos', label: 'What Cem had seen when he chose tacos' },
  outcomes,
  verdict({ run: facts, get, past }) {
    const reason = `${get('tacos').stamp} dominates ${formatList(past.map(({ stamp }) => stamp))}, so tacos replace ${formatList(past.map(({ id }) => id))}.`;
    return facts.number('plans') === 1
      ? ['The conflict is over.', reason]
      : ['Two plans still conflict.', reason, 'neutral'];
  },
  caption:
    'Drag Cem’s choice. It replaces exactly the plans that he had seen. The updates between Ann and Bob aren’t drawn.',
  checks: [
    {
      at: { wait: AFTER_ONE },
      expect: [run.returns('cem-chooses', 'sushi'), ...numbers({ past: 1, plans: 2 })],
    },
    {
      at: { wait: AFTER_BOTH },
      expect: [run.returns('cem-chooses', ['pizza', 'sushi']), ...numbers({ past: 2, plans: 1 })],
    },
    { expect: [run.hasStatus('ok')] },
  ],
});

const dominates = (a: readonly number[], b: readonly number[]) => a.every((count, i) => count >= (b[i] ?? 0));

export const everyEvent = picture.causality({
  lanes: ['Ann', 'Bob', 'Cem'],
  clock: 'vector',
  formatStamp: formatVector,
  script: [
    { id: 'Ann’s event 1', node: 'Ann', kind: 'local' },
    { id: 'Cem’s event 1', node: 'Cem', kind: 'local' },
    { id: 'Bob’s event 1', node: 'Bob', kind: 'local' },
    { id: 'Ann’s event 2', node: 'Ann', kind: 'send', message: 'to Bob' },
    { id: 'Cem’s event 2', node: 'Cem', kind: 'local' },
    { id: 'Bob’s event 2', node: 'Bob', kind: 'receive', message: 'to Bob' },
    { id: 'Ann’s event 3', node: 'Ann', kind: 'local' },
    { id: 'Bob’s event 3', node: 'Bob', kind: 'send', message: 'to Cem' },
    { id: 'Cem’s event 3', node: 'Cem', kind: 'receive', message: 'to Cem' },
    { id: 'Bob’s event 4', node: 'Bob', kind: 'send', message: 'to Ann' },
    { id: 'Ann’s event 4', node: 'Ann', kind: 'receive', message: 'to Ann' },
  ],
  pick: 'Bob’s event 2',
  verdict: ({ get, past, future, concurrent }, { event }) => [
    `${event} is ${get(event).stamp}.`,
    `It has ${formatCount(past.length, 'event')} in its past and ${future.length} in its future. The other ${concurrent.length} are concurrent with it.`,
  ],
  numbers({ get, past, future, concurrent }, { event }) {
    const { row } = get(event);
    const exceptions = [
      ...past.filter((other) => !dominates(row, other.row)),
      ...future.filter((other) => !dominates(other.row, row)),
      ...concurrent.filter((other) => dominates(row, other.row) || dominates(other.row, row)),
    ];
    return { exceptions: exceptions.length };
  },
  caption:
    'Dots are events, and arrows are messages. Pick any event. Of the other events’ clocks, its clock dominates exactly those in its past.',
  checks: [{ expect: numbers({ exceptions: 0 }) }],
});

export const equalNumbers = still({
  checks: [
    {
      quote: 'Pizza is still on its way to Bob,',
      expect: [now.waiting({ kind: 'replicate', from: 'A', to: 'B' })],
    },
    {
      quote: 'so both plans get v1.',
      expect: [
        now.stores('A', 'register', toVersion('pizza', 'A')),
        now.stores('B', 'register', toVersion('sushi', 'B')),
      ],
    },
  ],
});
