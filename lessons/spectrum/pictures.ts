import { ms, numbers, run, type Variant } from '#/course/author';
import { control, type PictureRun, picture, still } from '#/course/author/pictures';
import { getReads } from '#/protocols/ordered-broadcast/anomalies';
import scenario, * as variants from './scenario';

const MODELS = {
  'one copy': 'Linearizable',
  'first is sequencer': 'Sequential',
  causal: 'Causal',
} as const;

const reads = (op: string) => ({ type: 'completed', op }) as const;

/** Returns the messages that a person read. */
const getRead = ({ history }: PictureRun, name: string): readonly string[] =>
  getReads(history.operations).flatMap(({ operation, posts }) => (operation.node === name ? posts : []));

const quoteRead = (facts: PictureRun, name: string): string =>
  getRead(facts, name).length > 0 ? `“${getRead(facts, name).join(' ')}”` : 'an empty chat';

const writes = {
  'Pizza?': { at: { type: 'invoked', op: 'ann-writes' } },
  'Sushi?': { at: { type: 'invoked', op: 'bob-writes' } },
  'OK.': { at: { type: 'invoked', contains: 'OK.' } },
} as const;

const pickCalls = (...ids: string[]) => scenario.workload?.filter(({ id = '' }) => ids.includes(id)) ?? [];

/** The shortest chat for each anomaly. */
const EXAMPLES = {
  cause: {
    variant: { workload: pickCalls('bob-writes', 'ann-looks', 'cem-looks') },
    reason: 'Cem reads “OK.” without its question. Causal consistency forbids that.',
  },
  order: {
    variant: {
      // Bob writes first, so that the arrow from Ann to Cem doesn't run through his write.
      workload: [variants.question, ...pickCalls('ann-writes', 'ann-looks', 'bob-looks')],
      knobs: variants.fastLink,
    },
    reason: 'Ann and Bob each read their own suggestion first. Sequential consistency forbids that.',
  },
  fresh: {
    variant: { workload: pickCalls('bob-writes', 'cem-looks') },
    reason: 'Cem misses “Sushi?”, although it was already saved. Linearizability forbids that.',
  },
} as const;

export const anomalies = picture.causality({
  controls: {
    anomaly: control.choice(
      'Anomaly',
      { cause: 'Reply first', order: 'Different orders', fresh: 'Stale read' },
      'cause',
    ),
  },
  variant: ({ anomaly }) => EXAMPLES[anomaly].variant,
  properties: ['linearizable'],
  lanes: ['Ann', 'Bob', 'Cem'],
  events: {
    ...writes,
    'Ann reads': { at: reads('ann-looks'), label: 'reads', tone: 'plain' },
    'Cem reads': { at: reads('cem-looks'), label: 'reads', tone: 'plain' },
    'Bob reads': { at: reads('bob-looks'), label: 'reads', tone: 'plain' },
  },
  messages: { post: '' },
  outcomes: {
    label: 'What they read',
    get: (name, facts) =>
      facts.find(reads(`${name.toLowerCase()}-looks`))
        ? { text: getRead(facts, name).join(' ') || 'nothing', tone: 'plain' }
        : null,
  },
  verdict: (_, { anomaly }) => ['One copy would never show this.', EXAMPLES[anomaly].reason],
  caption: 'Pick an anomaly. No message is lost, and each server shows messages as they arrive.',
  checks: [
    { expect: [run.has({ type: 'dropped' }, 0)] },
    { at: { anomaly: 'cause' }, expect: [run.returns('cem-looks', 'OK.'), run.violates('causal')] },
    {
      at: { anomaly: 'order' },
      expect: [
        run.returns('ann-looks', 'Pizza?Sushi?'),
        run.returns('bob-looks', 'Sushi?Pizza?OK.'),
        run.satisfies('causal'),
        run.violates('sequential'),
      ],
    },
    {
      at: { anomaly: 'fresh' },
      expect: [run.returns('cem-looks', null), run.satisfies('sequential'), run.violates('linearizable')],
    },
  ],
});

/** Whose reads show whether the anomaly occurs. */
const READERS = { fresh: ['Cem'], order: ['Ann', 'Bob'], cause: ['Cem'] };

const PREVENTIONS = {
  fresh: 'Every read goes to the only copy.',
  order: 'Bob’s server puts all messages in one order.',
  cause: '“OK.” is never shown before the messages that Ann had seen.',
};

export const staircase = picture.grid({
  // The eventual chat sorts its messages, so it would hide the opposite orders that its model allows.
  rows: { ...MODELS, arrival: 'None' },
  columns: {
    cause: { label: 'Question before reply', property: 'causal' },
    order: { label: 'Same order for all', property: 'sequential' },
    fresh: { label: 'No stale reads', property: 'linearizable' },
  },
  start: ['causal', 'order'],
  variant: ({ row }) => variants.withModel(row),
  explore: ({ row }) => ({ variant: { params: { order: row } } }),
  lanes: ['Ann', 'Bob', 'Cem'],
  messages: {},
  bands: (facts, { column }) =>
    ['Ann', 'Bob', 'Cem'].map((name) => ({
      text: `saw ${quoteRead(facts, name)}`,
      tone: READERS[column].includes(name) ? 'stored' : 'plain',
      from: reads(`${name.toLowerCase()}-looks`),
    })),
  verdict(facts, { column, isKept }) {
    if (isKept) return ['This anomaly can’t happen.', PREVENTIONS[column]];
    switch (column) {
      case 'fresh':
        return ['A read can be stale.', `Cem reads ${quoteRead(facts, 'Cem')} after both ideas were saved.`];
      case 'order':
        return [
          'The orders can differ.',
          `Ann reads ${quoteRead(facts, 'Ann')} and Bob reads ${quoteRead(facts, 'Bob')}`,
        ];
      case 'cause':
        return ['A reply can come first.', `Cem reads ${quoteRead(facts, 'Cem')} without “Sushi?”`];
    }
  },
  caption:
    'Pick a cell. Each bar begins when a friend has read. A tick means that the promise holds in every order of events.',
  checks: [
    { at: { row: 'one copy' }, expect: [run.hasStatus('ok')] },
    { at: { row: 'first is sequencer' }, expect: [run.hasStatus('ok')], count: 2 },
    { at: { row: 'causal' }, expect: [run.hasStatus('ok')], count: 1 },
    { at: { row: 'arrival' }, expect: [run.hasStatus('violated')] },
  ],
});

const START_US = 10 * ms;
const CHART_END_US = 120 * ms;

/** Ann reads and Cem writes under each model. */
const readAndWrite = Object.fromEntries(
  Object.entries({ ...MODELS, eventual: 'Eventual' }).map(([consistency, label]): [string, Variant] => [
    label,
    {
      knobs: { ...variants.fastLink, consistency },
      workload: [
        { id: 'read', at: START_US, node: 'Ann', op: { f: 'get' } },
        { id: 'write', at: START_US, node: 'Cem', op: { f: 'append', value: 'Tacos?' } },
      ],
      script: [],
    },
  ]),
);

const waits = {
  parts: {
    local: { label: 'answered locally', tone: 'ok' },
    remote: { label: 'waits for Bob’s server', tone: 'waiting' },
  },
  fromUs: 0,
  untilUs: CHART_END_US,
  rows: ({ label, history }: PictureRun) => [
    {
      label,
      lanes: 'waterfall' as const,
      spans: history.operations.map(({ f, invokedAt, completedAt }) => {
        const name = f === 'get' ? 'read' : 'write';
        const waitUs = Number(completedAt) - invokedAt;
        // An immediate answer is drawn as a sliver.
        return waitUs > 0
          ? { fromUs: 0, parts: [['remote', waitUs]] as const, text: `${name}: ${waitUs / ms} ms` }
          : { fromUs: 0, parts: [['local', 2 * ms]] as const, text: `${name}: at once` };
      }),
    },
  ],
} as const;

export const waiting = picture.callTree({
  runs: readAndWrite,
  timeline: waits,
  verdict: () => [
    'Causal reads and writes don’t wait.',
    'Only the two stronger models wait for another server.',
  ],
  caption: 'Ann reads and Cem writes under each model. A round trip to Bob’s server takes 60 ms.',
  checks: [
    { of: 'Linearizable', expect: numbers({ waited: 60, wrote: 60 }) },
    { of: 'Sequential', expect: numbers({ waited: 0, wrote: 60 }) },
    { of: 'Causal', expect: numbers({ waited: 0, wrote: 0 }) },
    { of: 'Eventual', expect: numbers({ waited: 0, wrote: 0 }) },
  ],
});

export const twoRestaurants = still({
  checks: [
    {
      quote: 'There is one copy',
      expect: [
        run.has({ type: 'persisted', node: 'Bob', key: 'screen' }),
        ...['Ann', 'Cem'].map((node) => run.has({ type: 'persisted', node, key: 'screen' }, 0)),
      ],
    },
    { quote: 'and no anomaly,', expect: [run.satisfies('linearizable')] },
    {
      quote: 'and still they go to two restaurants.',
      expect: [run.hasFacts({ plans: { Ann: 'Sushi?', Bob: 'Pizza?' } })],
    },
  ],
});
