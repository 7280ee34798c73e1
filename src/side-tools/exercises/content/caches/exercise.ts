import {
  between,
  delay,
  type Exercise,
  findFirst,
  longPartitions,
  NETWORK_FAULTS,
  oneWay,
  type PlannedCall,
  type RunFacts,
  schedule,
  type UserCall,
  withEvidence,
} from '../../model/author';

type Change = { id: string; price: number };

const INITIAL_PRICE = 10;
const servers = ['a', 'b'];

/** Each price is used once, so a read's answer identifies the change that it saw. */
const toChange = (price: number): Change => ({ id: `change ${price}`, price });

const read = (atMs: number, node: string): PlannedCall => [atMs, node, 'read'];
const write = (atMs: number, node: string, price: number): PlannedCall => [
  atMs,
  node,
  'write',
  toChange(price),
];

/** Returns the prices that the database has had before an event, oldest first. */
const getPricesBefore = (run: RunFacts, order: number) => [
  INITIAL_PRICE,
  ...run
    .getOutputs<Change>('prices')
    .filter((entry) => entry.order < order)
    .map(({ value }) => value.price),
];

function checkRead(run: RunFacts, call: UserCall) {
  const { answer } = call;
  if (!answer) return null;
  const prices = getPricesBefore(run, answer.order);
  const position = prices.indexOf(answer.value as number);
  if (position < 0) return `'read' returned ${JSON.stringify(answer.value)}, which has never been the price.`;
  const missed = run
    .getCalls<Change>('write')
    .findLast(
      (other) =>
        other.answer && other.answer.order < call.order && prices.indexOf(other.value.price) > position,
    );
  return (
    missed &&
    withEvidence(
      `'read' returned $${prices[position]} after the price had changed to $${missed.value.price}.`,
      call,
      missed,
    )
  );
}

export default {
  title: 'Keep a cache fresh, without a stampede',
  summary: 'Cache a price so that no old value comes back, and a miss costs only one query.',
  difficulty: 'hard',
  task: [
    'You write two web servers, `a` and `b`, and the `cache` that they share. Your file runs on all three. `read` returns the price, which is 10 at first, and `write` changes it in the database.',
    'The starter code is plain cache-aside. A slow reader can put an old price back into the cache, and readers that miss together all query the database. Fix both.',
  ],
  nodes: [
    { id: 'a', label: 'Server A', icon: 'server' },
    { id: 'cache', label: 'Cache', icon: 'server' },
    { id: 'b', label: 'Server B', icon: 'server' },
    {
      id: 'database',
      label: 'Database',
      icon: 'database',
      service: {
        query: {
          description: 'Replies with the current price, as a number.',
          handle(_body, database) {
            const price = database.list<Change>('prices').at(-1)?.price ?? INITIAL_PRICE;
            database.append('queries', price);
            return price;
          },
        },
        update: {
          shape: { id: 'string', price: 'number' },
          description: "Changes the price, unless it has seen this `id` before. Replies `'saved'`.",
          handle({ id, price }: Change, database) {
            const isRepeat = database.list<Change>('prices').some((change) => change.id === id);
            if (!isRepeat) database.append('prices', { id, price });
            return 'saved';
          },
        },
      },
    },
  ],
  links: [
    ['a', 'cache'],
    ['b', 'cache'],
    ['a', 'database'],
    ['b', 'database'],
    ['cache', 'database'],
  ],
  calls: [read(100, 'a'), write(350, 'b', 12), read(1500, 'b'), read(2000, 'a'), read(2500, 'b')],
  extraCalls: [
    ['a', 'write', toChange(15)],
    ['b', 'write', toChange(8)],
    ['a', 'write', toChange(11)],
    ...[...servers, ...servers, ...servers].map((node) => [node, 'read'] as const),
  ],
  handlers: [
    { usage: "node.on('read', () => price)", description: 'Called on `a` and `b`. Returns a number.' },
    {
      usage: "node.on('write', ({ id, price }) => …)",
      description: 'Called on `a` and `b`. Each change has its own `id`.',
    },
  ],
  outputs: {
    prices: { nodes: ['database'], label: 'New prices', format: ({ price }: Change) => `$${price}` },
    queries: { nodes: ['database'], label: 'Queries', format: (price: number) => `read $${price}` },
  },
  faults: NETWORK_FAULTS,
  schedules: [
    {
      ...schedule(
        'a write between two slow queries',
        delay(oneWay(['database'], ['a', 'cache']), 400, 50, 240),
        delay(oneWay(['database'], ['b']), 300, 430, 700),
      ),
      calls: [read(100, 'a'), write(250, 'b', 12), read(450, 'b'), read(2000, 'a')],
    },
    {
      ...schedule('a set that is 5 s late', delay(oneWay(['a'], ['cache']), 5000, 150, 300)),
      calls: [read(100, 'a'), write(350, 'b', 12), read(6000, 'b')],
    },
    { ...schedule('two reads at once'), calls: [read(100, 'a'), read(100, 'b')] },
    {
      ...schedule('two reads at once after a write'),
      calls: [read(100, 'a'), write(500, 'b', 12), read(1000, 'a'), read(1000, 'b'), read(1500, 'a')],
    },
    ...longPartitions(between(['b'], ['cache']), 300),
  ],
  safety: {
    'No stale reads': {
      description: 'A `read` that starts after a `write` has returned gets that price, or a later one.',
      findViolation: (run) => findFirst(run.getCalls('read'), (call) => checkRead(run, call)),
    },
    'Written means saved': {
      description: 'When `write` returns, the database has saved its price.',
      findViolation: (run) =>
        findFirst(
          run.getCalls<Change>('write'),
          ({ value: { price }, answer }) =>
            answer &&
            !getPricesBefore(run, answer.order).includes(price) &&
            `'write' returned before the database had saved $${price}.`,
        ),
    },
  },
  liveness: {
    'No stampede': {
      harm: 'stuck',
      // Faults make any solution repeat its queries.
      requiredIn: 'fault-free',
      description: 'Without faults, the database gets at most one query, plus one for each `write`.',
      findViolation(run) {
        const queries = run.getOutputs('queries');
        const limit = 1 + run.getCalls('write').length;
        return queries.length > limit
          ? withEvidence(
              `The database got ${queries.length} queries, where ${limit} would do.`,
              ...queries.slice(limit),
            )
          : null;
      },
    },
  },
  hints: [
    'The cache sees every miss, set and delete. Let it decide which reader may query and set, and tell the others to ask again.',
    'Answer a miss with a lease: a number that the cache uses only once. Accept a set only with the current lease, and cancel the lease on a delete.',
    'The reply with the lease can be lost, and so can the set. After a second, give out a new lease.',
  ],
  explanation: [
    'The cache gives out one lease at a time, so only one reader queries. A delete cancels the lease, so a price that was read before a write can’t be stored after that write’s delete. `write` returns only when the cache has confirmed the delete.',
    'A lease expires so that a lost message can’t block the readers. That is safe, because the cache refuses the old lease from then on. No node crashes here. In production, a writer can crash before its delete, so you still need a TTL.',
  ],
} satisfies Exercise;
