import { bothWays, constantLatency, delay, inFlight, message, ms, now, run, second } from '#/course/author';
import { control, picture, still } from '#/course/author/pictures';
import type { View } from '#/engine/sim';
import { getPayloads } from '#/protocols/or-set/lists';
import { formatPayload, getItems, type Payload } from '#/protocols/or-set/payload';
import * as variants from './scenario';

const lanes = ['kim', 'sam'];

const edits = (node: string) => ({ type: 'persisted', node }) as const;
const endsWith = (...items: string[]) => run.hasFacts({ items });

/** Sam's phone is the first to try again after the outage, and Kim's phone replies. */
const labelUpdate =
  (text: string) =>
  ({ from, nth }: { from: string; nth: number }) =>
    from === 'sam' && nth === 2 ? text : null;
const labelReply =
  (text: string) =>
  ({ from }: { from: string }) =>
    from === 'kim' ? text : null;

const hasCheese = (view: View) => getPayloads(view).map((payload) => getItems(payload).includes('cheese'));

export const anyOrder = picture.interleaving({
  controls: {
    merge: control.choice(
      'Merge',
      { 'grow-only set': 'the lists', 'observed-remove set': 'the changes' },
      'observed-remove set',
    ),
  },
  actors: [
    { label: 'Kim’s phone', icon: 'phone' },
    { label: 'Sam’s phone', icon: 'phone' },
  ],
  steps: {
    K1: { actor: 0, label: 'Deletes cheese', word: 'delete' },
    K2: { actor: 0, label: 'Syncs with Sam', word: 'sync' },
    S1: { actor: 1, label: 'Adds ham', word: 'add' },
    S2: { actor: 1, label: 'Syncs with Kim', word: 'sync' },
  },
  start: 'K1 S1 S2 K2',
  stepUs: 200 * ms,
  // A sync is a phone's update and the reply to it.
  variant: (at, { merge }) => ({
    knobs: { merge, offline: 0 },
    // A message and its reply must be quicker than a step.
    rules: bothWays('kim', 'sam').map((link) => ({ ...link, rules: constantLatency(50 * ms) })),
    workload: [
      { at: at.K1, node: 'kim', op: { f: 'remove', value: 'cheese' } },
      { at: at.S1, node: 'sam', op: { f: 'add', value: 'ham' } },
    ],
    script: [
      inFlight(delay(message('kim', 'sam', 'list'), at.K2 - at.K1)),
      inFlight(delay(message('sam', 'kim', 'list'), at.S2 - at.S1)),
    ],
  }),
  describe({ tag, before, after }, { merge }) {
    const isOrSet = merge === 'observed-remove set';
    if (tag === 'K1') return { text: isOrSet ? 'keeps a tombstone' : 'takes it off the list' };
    if (tag === 'S1') return { text: isOrSet ? 'gives it a tag' : 'puts it on the list' };
    const [[kimHad, samHad], [kimHas, samHas]] = [hasCheese(before), hasCheese(after)];
    if (kimHas && !kimHad) return { text: 'the cheese comes back', tone: 'harm' };
    if (samHad && !samHas) return { text: 'the tombstone removes Sam’s cheese', tone: 'ok' };
    const [old, next] = [before, after].map((view) => getPayloads(view).map(formatPayload).join('/'));
    return { text: old === next ? 'nothing changes' : 'Kim gets the ham' };
  },
  state: {
    label: 'Lists',
    read: ({ after }) =>
      getPayloads(after).map((payload, i) => ({
        text: `${i === 0 ? 'Kim' : 'Sam'}: ${formatPayload(payload)}`,
      })),
  },
  harm: 'Cheese back',
  verdict: ({ status }) =>
    status === 'ok'
      ? ['Both lists say ham.', 'Both phones know the same changes, so they show the same list.']
      : ['Both lists say cheese and ham.', 'They agree, but Kim’s deletion is undone.'],
  caption:
    'Reorder the steps. Merging the changes keeps both edits in every order, and merging the lists never does.',
  checks: [
    { at: { merge: 'observed-remove set' }, expect: [run.hasStatus('ok'), endsWith('ham')], count: 6 },
    { at: { merge: 'grow-only set' }, expect: [endsWith('cheese', 'ham')], count: 6 },
  ],
});

const KEPT = {
  agree: ['The lists end up equal.', 'Both phones merge until nothing changes.'],
  added: ['No addition is lost.', 'A merge keeps the additions of both phones.'],
  deleted: ['No deletion is undone.', 'A tombstone blocks every older copy of its item.'],
} as const;

export const rules = picture.grid({
  rows: {
    'last writer wins': 'Last writer wins',
    'grow-only set': 'Union of lists',
    'observed-remove set': 'OR-set',
  },
  columns: {
    agree: { label: 'Equal in the end', property: 'the lists agree' },
    added: { label: 'Additions stay', property: 'nothing added gets lost' },
    deleted: { label: 'Deletions stay', property: 'nothing deleted comes back' },
  },
  start: ['last writer wins', 'added'],
  variant: ({ row, column }) => ({ knobs: { merge: row, sam: column === 'added' ? 0.6 : 2 } }),
  explore: ({ row }) => ({
    variant: { knobs: { merge: row } },
    // Kim makes two changes, so that either list can be the latest one.
    bounds: {
      maxCrashes: 0,
      workload: [
        { at: 0, node: 'kim', op: { f: 'remove', value: 'cheese' } },
        { at: 0, node: 'kim', op: { f: 'add', value: 'oil' } },
        { at: 0, node: 'sam', op: { f: 'add', value: 'ham' } },
      ],
    },
  }),
  lanes,
  messages: {},
  // Each phone's list, from one change of its items to the next.
  bands: (facts) =>
    lanes.flatMap((row) =>
      facts
        .effects<Payload>('list')
        .filter(({ node }) => node === row)
        .map(({ at, value }) => ({ at, text: formatPayload(value) }))
        .filter(({ text }, i, all) => text !== all[i - 1]?.text)
        .map(({ at, text }, i, all) => {
          const next = all[i + 1];
          return {
            row,
            text,
            tone: 'stored' as const,
            from: at,
            ...(next ? { until: next.at } : { isSolid: true }),
          };
        }),
    ),
  verdict(_, { column, isKept }) {
    if (isKept) return KEPT[column];
    return column === 'added'
      ? ['The ham can be lost.', 'A later list that has never had the ham replaces Sam’s list.']
      : ['The cheese can come back.', 'Sam’s list still has it, and the merge keeps it.'];
  },
  caption: 'Pick a cell to see both lists over time. A tick means that it holds in every order of events.',
  checks: [
    { at: { column: 'agree' }, expect: [run.hasStatus('ok')] },
    { at: { row: 'observed-remove set' }, expect: [run.hasStatus('ok')] },
    { expect: [run.hasStatus('violated')], count: 3 },
  ],
});

export const bothBuy = picture.timeline({
  variant: {
    ...variants.observedRemove,
    workload: lanes.map((node, i) => ({
      id: `${node}-buys`,
      at: second + i * 600 * ms,
      node,
      op: { f: 'remove', value: 'cheese' },
    })),
  },
  lanes,
  messages: { list: labelUpdate('− cheese'), merged: labelReply('− cheese') },
  marks: lanes.map((node) => ({ at: { ...edits(node), nth: 1 }, icon: 'receipt', tone: 'stored' }) as const),
  notes: [
    { at: edits('kim'), title: 'Kim buys the cheese.', text: 'It was on her list.', tone: 'stored' },
    { at: edits('sam'), title: 'Sam buys it too.', text: 'It was still on his list.', tone: 'stored' },
  ],
  verdict: () => [
    'They have bought two cheeses.',
    'Both lists end up empty, but a merge can’t undo what people did.',
    'neutral',
  ],
  caption: 'Both delete the cheese after buying it. The dashed line shows when the phones are offline.',
  checks: [
    { expect: [endsWith(), run.returns('kim-buys', ['cheese 0']), run.returns('sam-buys', ['cheese 0'])] },
  ],
});

export const undoneDeletion = still({
  checks: [
    {
      quote: 'Sam only added ham,',
      expect: [
        run.has({ type: 'invoked', node: 'sam' }, 1),
        run.has({ type: 'completed', node: 'sam', contains: 'ham sam1' }),
      ],
    },
    {
      quote: 'but his list is about to undo Kim’s deletion.',
      expect: [
        now.node('kim', { durable: { list: { tags: [] } } }),
        run.has({ type: 'sent', kind: 'list', from: 'sam', contains: ['cheese 0', 'ham sam1'] }),
        now.waiting({ kind: 'list', from: 'sam' }),
      ],
    },
  ],
});

export const newTag = still({
  checks: [
    {
      quote: 'The tombstone covers only the old cheese, with the tag “kim0”.',
      expect: [
        // The stage writes the first cheese's tag, 0, as “kim0”.
        ...['kim', 'sam'].map((node) => now.node(node, { durable: { list: { removed: ['cheese 0'] } } })),
      ],
    },
    {
      quote: 'Sam’s new cheese has another tag,',
      expect: [run.has({ type: 'completed', node: 'sam', contains: 'cheese sam1' })],
    },
    {
      quote: 'so it stays.',
      expect: [
        ...['kim', 'sam'].map((node) => now.node(node, { durable: { list: { tags: ['cheese sam1'] } } })),
      ],
    },
  ],
});

export const forgottenTombstone = still({
  checks: [
    {
      quote: 'Without the tombstone,',
      expect: [
        run.has({ type: 'completed', node: 'kim', contains: 'cheese 0' }),
        now.node('kim', { durable: { list: { removed: [] } } }),
      ],
    },
    {
      quote: 'the old cheese looks new to Kim’s phone.',
      expect: [now.stores('kim', 'list', 'cheese 0'), run.hasFacts({ resurrections: [['cheese', 'Kim']] })],
    },
  ],
});
