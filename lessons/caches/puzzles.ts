import { adapt, crash, definePuzzles, ms, run, say } from '#/course/author';
import scenario from './scenario';

const race = {
  params: { queryUs: 0 },
  workload: [
    { at: 0, node: 'web', op: { f: 'read' } },
    { id: 'change', at: 0, node: 'admin', op: { f: 'change', value: 12 } },
  ],
};
const network = { holds: ['query', 'set', 'write', 'delete'], untilUs: ms };
const isChanged = run.endsWith('change', 'ok');
const hasOldPrice = run.hasFacts({ cachedPrice: 10 });

export default definePuzzles(
  {
    kind: 'break',
    id: 'stale-price',
    title: 'Leave the old price in the cache',
    rules:
      'The cache is empty, so Web queries the database, and then sets the price in the cache. Meanwhile, Admin writes a new price, and then deletes the cached price. The delete must arrive.',
    concept: 'Stale set',
    hints: [
      'A delete removes only what is in the cache at that moment.',
      'Web must read the old price. Where can that price wait until Admin is done?',
    ],
    scenario,
    variant: race,
    network,
    goals: [say('Admin is done', isChanged), say('The cache has $10', hasOldPrice)],
    explanations: [
      say(
        'Web read $10 before the write, and its set arrived after the delete. No message was lost, yet visitors now see $10 until something removes the entry. The cache can’t tell that a set carries an old value.',
      ),
    ],
    deadEnds: [
      say(
        'Good idea: a lost delete can leave $10 cached. But Admin is done only when the delete arrives. Try another order.',
        run.has({ type: 'dropped', kind: 'delete' }),
      ),
      say(
        'The old price arrived too early. Admin is done only when the delete arrives, and that would remove it.',
        hasOldPrice,
      ),
      say('The database has $12 now, so Web can no longer read the old price.'),
    ],
    fix: { variant: { knobs: { design: 'leases' } } },
  },
  {
    kind: 'defend',
    id: 'fix-the-cache',
    title: 'Keep the cached price fresh',
    rules:
      'The old price must be gone once Admin is done, or 5 s after Admin crashes. Allow at most 3 queries in 7 s of reads. With leases, Admin deletes last, which blocks sets from older misses.',
    concept: 'Leases and a TTL',
    hints: [
      'A late set and a delete that is never sent are different problems. Each needs its own fix.',
      'Whenever the entry expires, the next read causes a query.',
    ],
    scenario: adapt(scenario, { playbackUsPerSecond: 700 * ms }),
    choices: [
      {
        label: 'Design',
        options: [
          { id: 'write-first', label: 'Write first', variant: { knobs: { design: 'write first' } } },
          { id: 'leases', label: 'Use leases', variant: { knobs: { design: 'leases' } } },
          { id: 'delete-first', label: 'Delete first', variant: { knobs: { design: 'delete first' } } },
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
        variant: race,
        network,
        failures: [
          say(
            'Admin is done, but the cache has $10. Web read it before the write, and set it after the delete.',
            isChanged,
            hasOldPrice,
          ),
        ],
        success: 'The lab tried every order of one query, set, write and delete.',
      },
      {
        title: 'Admin crashes',
        variant: { knobs: { pause: 0 }, script: [{ at: 575 * ms, command: crash('admin') }] },
        failures: [
          say(
            'Admin crashed between its write and its delete. The entry never expires, so the cache keeps $10.',
            run.hasFacts({ isCacheStale: true }),
          ),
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
            run.counts('queries', { atLeast: 4 }),
          ),
        ],
        success: 'Fourteen reads in 7 s caused no more than 3 queries.',
      },
    ],
    explanation:
      'A lease stops a late set, but only if the delete arrives. If Admin crashes before sending it, the expiry time (TTL) limits how long the old price stays. A shorter TTL costs more queries.',
  },
);
