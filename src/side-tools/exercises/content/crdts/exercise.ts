import {
  between,
  cut,
  type Exercise,
  findFirst,
  longPartitions,
  NETWORK_FAULTS,
  type PlannedCall,
  type RunFacts,
  range,
  schedule,
  stepClock,
  type UserCall,
  withCalls,
  withEvidence,
} from '../../model/author';

type Edit = UserCall<{ item: string }>;

const IDS = ['a', 'b', 'c'];
const MAX_EDIT_MS = 10;

const getScreens = (run: RunFacts, id: string) =>
  run.getOutputs<string[]>('screen').filter(({ node }) => node === id);

const getScreen = (run: RunFacts, id: string, before = Number.POSITIVE_INFINITY): readonly string[] =>
  getScreens(run, id).findLast(({ order }) => order < before)?.value ?? [];

function getEdits(run: RunFacts, item: string) {
  const getCalls = (name: string) =>
    run.getCalls<{ item: string }>(name).filter(({ value }) => value.item === item);
  return { additions: getCalls('add'), removals: getCalls('remove') };
}

/**
 * Returns whether the list must have an item in the end, or null if both are allowed. Faultline can't see which
 * additions a phone knows, only which ones could have reached it, and what it shows.
 */
function mustBeListed(run: RunFacts, item: string): boolean | null {
  const { additions, removals } = getEdits(run, item);
  const mayHaveSeen = (removal: Edit, addition: Edit) => run.happenedBefore(addition, removal);
  const hasSeen = (removal: Edit, addition: Edit) =>
    mayHaveSeen(removal, addition) &&
    (removal.node === addition.node ||
      (getScreen(run, removal.node, removal.order).includes(item) &&
        additions.filter((other) => mayHaveSeen(removal, other)).length === 1));
  if (additions.some((addition) => !removals.some((removal) => mayHaveSeen(removal, addition)))) return true;
  return additions.every((addition) => removals.some((removal) => hasSeen(removal, addition))) ? false : null;
}

export default {
  title: 'Merge a shared list',
  summary: 'Let three phones edit one list offline, and lose no edit when they merge.',
  difficulty: 'hard',
  task: [
    'Three phones share a shopping list. `add` and `remove` must change the phone’s own screen at once, also offline. When the phones can talk again, they must end up with the same items.',
    'A removal affects exactly the additions that its phone has seen. So if Ann removes the milk while Ben adds milk again, the milk stays. The starter code keeps the newest whole list, which loses edits.',
  ],
  nodes: [
    { id: 'a', label: 'Ann', icon: 'phone' },
    { id: 'b', label: 'Ben', icon: 'phone' },
    { id: 'c', label: 'Cem', icon: 'phone' },
  ],
  calls: [
    [100, 'a', 'add', { item: 'milk' }],
    [400, 'b', 'add', { item: 'eggs' }],
    [700, 'c', 'add', { item: 'tea' }],
    [1000, 'b', 'add', { item: 'milk' }],
    [1300, 'a', 'remove', { item: 'milk' }],
    [1600, 'c', 'remove', { item: 'eggs' }],
    [1900, 'c', 'remove', { item: 'tea' }],
    [2200, 'a', 'add', { item: 'tea' }],
  ],
  extraCalls: [
    ['a', 'add', { item: 'milk' }],
    ['a', 'add', { item: 'milk' }],
    ['a', 'remove', { item: 'milk' }],
    ['b', 'remove', { item: 'milk' }],
    ['c', 'add', { item: 'milk' }],
    ['c', 'remove', { item: 'milk' }],
    ...['green tea', 'rice', 'teabags'].flatMap((item, i) => [
      [IDS[i] ?? 'a', 'add', { item }] as const,
      [IDS[(i + 1) % 3] ?? 'a', 'remove', { item }] as const,
    ]),
  ],
  handlers: [
    {
      usage: "node.on('add', ({ item }) => …)",
      description: 'Called on any phone. The item may be on the list already.',
    },
    {
      usage: "node.on('remove', ({ item }) => …)",
      description: 'Called on any phone. The item may be missing.',
    },
  ],
  outputs: {
    screen: {
      nodes: IDS,
      label: 'List',
      showsLatest: true,
      writer: {
        method: 'show',
        shape: 'string[]',
        description:
          'Replaces the screen with an array of items, in any order. Call it whenever the list changes.',
      },
    },
  },
  tracksCausality: true,
  faults: [...NETWORK_FAULTS, 'clock'],
  schedules: [
    schedule('a removal during an addition', cut(between(['a'], ['b', 'c']), 950, 3000)),
    schedule('a clock that is an hour fast', stepClock('b', 3_600_000, 50)),
    schedule('a clock that is an hour fast', stepClock('c', 3_600_000, 50)),
    ...longPartitions(between(['a', 'b'], ['c'])),
    // Cem has seen the additions, and misses their removal.
    ...longPartitions(between(['a', 'b'], ['c']), 1250).slice(-1),
    schedule(
      'every phone offline forever',
      cut(between(['a'], ['b', 'c']), 50),
      cut(between(['b'], ['c']), 50),
    ),
    {
      ...schedule('two additions at the same moment', cut(between(['a'], ['b', 'c']), 50, 1000)),
      calls: [
        [100, 'a', 'add', { item: 'milk' }],
        [100, 'b', 'add', { item: 'milk' }],
        [400, 'a', 'remove', { item: 'milk' }],
      ],
    },
    withCalls(
      schedule('a dozen additions on one phone'),
      'a',
      'add',
      range(12).map((i) => ({ item: `item ${i}` })),
    ),
    {
      ...schedule('one item that is added and removed a dozen times'),
      calls: range(23).map((i): PlannedCall => [150 * i, 'b', i % 2 ? 'add' : 'remove', { item: 'milk' }]),
    },
  ],
  safety: {
    'Edits show at once': {
      description: `An edit shows on its own phone and returns within ${MAX_EDIT_MS} ms. No screen shows an item twice.`,
      findViolation: (run) =>
        findFirst(run.getCalls<{ item: string }>(), ({ node, name, value: { item }, atMs, answer }) => {
          if (!answer) return null;
          if (answer.atMs - atMs > MAX_EDIT_MS)
            return `${run.getName(node)} had to wait for '${name}' to return.`;
          const isShown = getScreen(run, node, answer.order).includes(item);
          return (
            isShown !== (name === 'add') &&
            `After '${name}', ${run.getName(node)} ${isShown ? 'still sees' : 'doesn’t see'} the ${item}.`
          );
        }) ??
        findFirst(run.getOutputs<string[]>('screen'), ({ node, value }) =>
          findFirst(
            value,
            (item, i) => value.indexOf(item) < i && `${run.getName(node)} sees the ${item} twice.`,
          ),
        ),
    },
  },
  liveness: {
    'Lists converge': {
      harm: 'lost',
      description:
        'Once the faults are over, all phones show the same items: those with an addition that no removal had seen.',
      findViolation(run) {
        const screens = IDS.map((id) => ({ name: run.getName(id), items: getScreen(run, id) }));
        const edited = run.getCalls<{ item: string }>().map(({ value }) => value.item);
        return findFirst([...new Set([...edited, ...screens.flatMap(({ items }) => items)])], (item) => {
          const withItem = screens.find(({ items }) => items.includes(item));
          const withoutItem = screens.find(({ items }) => !items.includes(item));
          const edits = run.getCalls<{ item: string }>().filter(({ value }) => value.item === item);
          const evidence = [...edits, ...IDS.flatMap((id) => getScreens(run, id).slice(-1))];
          const isExpected = mustBeListed(run, item);
          if (withItem && withoutItem) {
            const verdict =
              isExpected === null ? '' : ` ${isExpected ? 'Every' : 'No'} list should have the ${item}.`;
            return withEvidence(
              `${withItem.name} ends up with the ${item}, but ${withoutItem.name} doesn’t.${verdict}`,
              ...evidence,
            );
          }
          if (isExpected !== !withItem) return null;
          if (withItem)
            return withEvidence(
              `The list has the ${item}, although every addition was removed.`,
              ...evidence,
            );
          const { additions, removals } = getEdits(run, item);
          const unseen = additions.find(
            (addition) => !removals.some((removal) => run.happenedBefore(addition, removal)),
          );
          const reason =
            unseen && removals.length > 0
              ? `no removal had seen an addition by ${run.getName(unseen.node)}`
              : 'there was no removal';
          return withEvidence(`The lists have lost the ${item}, although ${reason}.`, ...evidence);
        });
      },
    },
  },
  hints: [
    'If you merge by taking the union of the items, removed items come back. A removal has to be data that is merged too.',
    'Give each addition a unique tag. A removal then names the tags that its phone has for that item.',
    'Keep two sets that only grow: all additions, and the removed tags. Merge both by union, and show the items that have a tag left.',
  ],
  explanation: [
    'This is an observed-remove set, or OR-set. Each addition has a unique tag. A removal makes tombstones for the tags that it has seen, so it can’t affect a concurrent addition.',
    'Both sets only grow, and a union gives the same result in any order and any number of times. So late and duplicated messages do no harm, and no clock is needed.',
  ],
} satisfies Exercise;
