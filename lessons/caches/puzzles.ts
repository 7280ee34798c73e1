import { adapt, crash, definePuzzles, goal, ms, not, run, say } from '#/course/author';
import scenario from './scenario';

const change = { id: 'change', at: 0, node: 'admin', op: { f: 'change', value: 12 } };

const isChanged = run.endsWith('change', 'ok');
const hasOldPrice = run.hasFacts({ cachedPrice: 10 });
const isCacheStale = run.hasFacts({ isCacheStale: true });
const hasTooManyQueries = not(run.counts('queries', { atMost: 3 }));
const isReadStale = run.counts('staleReads', 1);

export default definePuzzles(
  {
    kind: 'defend',
    id: 'fix-the-cache',
    title: 'Keep the cached price fresh',
    rules:
      'Admin writes $12 and deletes the cached $10, while Web fills the <Term>cache</Term>. With leases, the cache refuses a <Term>stale set</Term>. No $10 may be cached once Admin is done, or 5 s after Admin crashes halfway. Choose a design that needs at most 3 database queries in 7 s.',
    concept: 'Leases and a TTL',
    hints: [
      'A late set and a delete that is never sent are different problems. Each needs its own fix.',
      'A set needs the lease from its miss, and a delete cancels that lease. Each expiry costs a query.',
    ],
    scenario: adapt(scenario, { playbackUsPerSecond: 700 * ms }),
    choices: [
      {
        label: 'Design',
        options: [
          { id: 'write-first', label: 'Write first', variant: { knobs: { design: 'write first' } } },
          { id: 'delete-first', label: 'Delete first', variant: { knobs: { design: 'delete first' } } },
          { id: 'leases', label: 'Write first, with leases', variant: { knobs: { design: 'leases' } } },
        ],
      },
      {
        label: 'Entries expire',
        options: [
          { id: 'never', label: 'Never', variant: { knobs: { ttl: 0 } } },
          { id: 'short', label: 'After 1 s', variant: { knobs: { ttl: 1 } } },
          { id: 'long', label: 'After 4 s', variant: { knobs: { ttl: 4 } } },
        ],
      },
    ],
    trials: [
      {
        title: 'A late set',
        variant: { params: { queryUs: 0 }, workload: [{ at: 0, node: 'web', op: { f: 'read' } }, change] },
        network: { holds: ['query', 'set', 'write', 'delete'], untilUs: ms },
        failures: [
          say(
            'Admin is done, but the cache has $10. Web read it before the write, and set it after the delete.',
            isChanged,
            hasOldPrice,
          ),
        ],
        outcomes: [
          {
            when: [isChanged, hasOldPrice],
            decidedBy: [{ type: 'delivered', kind: 'set' }],
            text: 'The old $10 was cached after the delete',
            status: 'violated',
            reaction: { person: 'Owner', mood: 'annoyed', says: 'But I deleted that price!' },
          },
          { when: [not(isCacheStale)], text: 'No old price is left in the cache', status: 'ok' },
        ],
        success: 'The lab tried every order of one query, set, write and delete.',
      },
      {
        title: 'Admin crashes',
        variant: { knobs: { pause: 0 }, script: [{ at: 575 * ms, command: crash('admin') }] },
        failures: [
          say(
            'Admin crashed between its write and its delete. The entry never expires, so the cache keeps $10.',
            isCacheStale,
          ),
        ],
        outcomes: [
          {
            when: [isCacheStale],
            text: 'No delete, no expiry: $10 stays cached',
            status: 'violated',
            reaction: { person: 'Owner', mood: 'annoyed', says: 'The lamp costs $12 now!' },
          },
          { when: [not(isCacheStale)], text: 'Admin crashed, but no wrong price stayed', status: 'ok' },
        ],
        success: 'Admin crashed between its two steps, and 5 s later the cache had no wrong price.',
      },
      {
        title: 'Steady reads',
        variant: {
          knobs: { pause: 0, visitors: 14 },
          params: { crowdGapUs: 500 * ms },
          workload: [{ at: 100 * ms, node: 'web', op: { f: 'stream' } }],
        },
        failures: [
          say(
            'The entry expired so often that the database got {queries} queries. The limit is 3.',
            hasTooManyQueries,
          ),
        ],
        outcomes: [
          {
            when: [hasTooManyQueries],
            text: 'The price expires too soon: {queries} queries',
            status: 'degraded',
            unit: '# queries',
            reaction: { person: 'Owner', mood: 'annoyed', says: 'My poor database!' },
          },
          {
            when: [not(hasTooManyQueries)],
            text: '{answeredReads} reads, and the database got only {queries}',
            status: 'ok',
            reaction: { person: 'Owner', mood: 'pleased', says: 'The cache does the work.' },
          },
        ],
        success: 'Fourteen reads in 7 s caused no more than 3 queries.',
      },
    ],
    explanation:
      'A lease stops a late set, but only if the delete arrives. If Admin crashes before sending it, the expiry time (TTL) limits how long the old price stays. A shorter TTL costs more queries.',
  },
  {
    kind: 'break',
    id: 'beat-the-lease',
    replaces: ['stale-price'],
    isOptional: true,
    title: 'Show the old price, despite leases',
    rules:
      'Admin changes $10 to $12, and then deletes the cached price. Leases make the <Term>cache</Term> refuse a <Term>stale set</Term>. Web is fetching the price for one visitor, and <Term name="request coalescing">coalesces</Term> overlapping reads. Show $10 to a visitor who comes after Admin is done. You decide when each message arrives.',
    concept: 'A shared read can be stale',
    hints: [
      'The lease keeps $10 out of the cache. Where else can the second visitor get a price from?',
      'Coalesced reads share one answer. Keep the database’s $10 on its way until the second visitor has come.',
    ],
    scenario,
    variant: {
      knobs: { design: 'leases', coalesces: true, visitors: 2 },
      params: { queryUs: 0, crowdGapUs: 100 * ms },
      workload: [{ at: 0, node: 'web', op: { f: 'stream' } }, change],
    },
    network: { holds: ['query', 'row', 'set', 'write', 'delete'], untilUs: 100 * ms },
    goals: [
      goal('Admin is done', 'Admin isn’t done', isChanged),
      goal('Then a new visitor gets $10', 'No new visitor got the old price', isReadStale),
    ],
    explanations: [
      say(
        'The second visitor came after the change, but shared a query from before it. A lease guards only the cache, which this $10 never entered. Keep coalescing for pages. A read that must be fresh, as at checkout, needs its own query to the database.',
      ),
    ],
    deadEnds: [
      say(
        'Good idea: a lost delete can leave $10 cached. But Admin is done only when the delete arrives. Try another order.',
        run.has({ type: 'dropped', kind: 'delete' }),
      ),
      say(
        'The second visitor came before Admin was done, when $10 was still an allowed answer.',
        run.has({ type: 'timer fired', node: 'web' }),
      ),
      say(
        'Web’s read has ended. The delete removes its $10 or cancels its lease, so a later visitor gets $12.',
        run.counts('answeredReads', 1),
      ),
      say('The database saved $12 before Web’s query arrived, so no read can find $10.'),
    ],
    outcomes: [
      {
        when: [isReadStale],
        decidedBy: [{ type: 'timer fired', node: 'web' }],
        text: 'Visitor 2 got visitor 1’s old answer: $10',
        status: 'violated',
        reaction: { person: 'Owner', mood: 'annoyed', says: 'I had already changed it!' },
      },
      {
        when: [not(isChanged)],
        text: 'Admin’s change isn’t finished',
        status: 'degraded',
        reaction: { person: 'Owner', mood: 'waiting', says: 'Is my new price saved?' },
      },
      {
        when: [run.hasFacts({ refusedPrice: 10 })],
        decidedBy: [{ type: 'delivered', kind: 'set' }],
        text: 'The cache refused the late, old $10',
        status: 'ok',
        reaction: { person: 'Owner', mood: 'pleased', says: 'New visitors will see $12.' },
      },
      {
        when: [not(isReadStale)],
        text: 'No $10 for visits after Admin was done',
        status: 'ok',
        reaction: { person: 'Owner', mood: 'pleased', says: 'New visitors will see $12.' },
      },
    ],
    fix: { variant: { knobs: { coalesces: false } } },
  },
);
