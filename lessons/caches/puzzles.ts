import {
  definePuzzles,
  goal,
  invoke,
  keyMoment,
  ms,
  not,
  now,
  pause,
  range,
  resume,
  run,
  say,
  sayTiming,
  slider,
  startOf,
} from '#/course/author';
import brief from './brief';
import {
  bypassesCrashedCache,
  crowdFillsDatabase,
  deletion,
  hasLateSet,
  isCacheStale,
  isOldPriceDeleted,
  isOverloaded,
  keepsOldPrice,
  oldSet,
  oldSetComesLast,
  overloaded,
} from './conditions';
import scenario, { createPriceChange, shop, visit } from './scenario';
import timeline, { crowdTimeline } from './timeline';

const change = { id: 'change', at: 0, node: 'admin', op: { f: 'change', value: 12 } };

const isChanged = run.endsWith('change', 'ok');
const isReadStale = run.counts('staleReads', 1);

/** More misses than the database has connections. */
const crowdMisses = { count: { type: 'delivered', kind: 'miss' }, atLeast: 9 } as const;
/** Nine of Web's timers bring the crowd. Each further one is a timeout. */
const crowdTimesOut = { count: { type: 'timer fired', node: 'web' }, atLeast: 18 } as const;
const hit = { type: 'sent', kind: 'hit' } as const;
const pauseOfWeb = { type: 'paused' } as const;

/** Outlasts a read that waits for the cache's and the database's timeouts. */
const SETTLE_US = 4500 * ms;

export default definePuzzles(
  {
    kind: 'live',
    id: 'keep-the-old-price',
    title: 'Keep the old price in the cache',
    situation:
      'A shop’s web server loads a price, $10, and caches it. Then the admin server changes it to $12, and deletes the cached price.',
    rules: 'Keep $10 in the cache, although the delete arrives.',
    concept: 'Stale set',
    hints: ['Two messages change the cache: “set $10” and “delete”. What if they swap places?'],
    scenario: createPriceChange('read'),
    variant: { params: { queryUs: 20 * ms } },
    healthy: 'On a normal day, the delete removes $10, and the next visitor sees $12.',
    slider: 'pause',
    timeline,
    settleUs: SETTLE_US,
    goal: [isCacheStale, hasLateSet],
    solution: ['slider 200'],
    outcomes: [
      { when: [isCacheStale, hasLateSet], ...keepsOldPrice },
      { when: [isCacheStale], text: '$10 stays, but no delete came', status: 'degraded' },
      { when: [run.counts('price', 10)], text: 'The price never changed', status: 'degraded' },
      { when: [run.counts('cachedPrice', 12)], text: 'The cache has $12', status: 'ok' },
      { when: [not(isCacheStale)], text: 'The cache is empty', status: 'degraded' },
    ],
    explanations: [
      {
        ...say('Web read $10 before the change, but its “set $10” reached the cache after the delete.'),
        keyMoment: oldSetComesLast,
      },
    ],
    misses: [
      say('A missing delete is a real risk too. But let it through: can $10 survive it?', isCacheStale),
      say(
        'Admin starts only after the database has answered Web’s query. Let that query through.',
        run.has({ type: 'sent', kind: 'row' }, 0),
      ),
      say(
        'Admin was down, so it sent no “write $12”. Let it work, and slow Web down instead.',
        run.has({ type: 'sent', kind: 'write' }, 0),
        run.has({ type: 'crashed', node: 'admin' }),
      ),
      say(
        'Admin’s “write $12” didn’t reach the database. Let it through, and slow Web down instead.',
        run.counts('price', 10),
      ),
      say(
        '“set $10” arrived {gap} before the delete, which removed it. What if the set came last?',
        run.inOrder(oldSet, deletion),
        isOldPriceDeleted,
      ),
      say(
        '“set $10” came late, but Admin sent its unconfirmed delete again, and that removed it.',
        isOldPriceDeleted,
      ),
      say(
        'The cache had $10, but a crash empties its memory. Keep it running.',
        run.inOrder(oldSet, { type: 'crashed', node: 'cache' }),
      ),
      say(
        '“set $10” arrived, but a later “set $12” replaced it. Can the old set come last?',
        run.inOrder(oldSet, { ...oldSet, contains: 12 }),
      ),
      say(
        'The cache was down, so Web served visitors from the database, and cached no $10.',
        ...bypassesCrashedCache,
        run.has(oldSet, 0),
      ),
      say(
        'Web got no answer from the cache within 500 ms, so it didn’t store $10. Try a short delay instead.',
        run.has({ type: 'completed', node: 'web', contains: 10 }),
        run.has({ type: 'sent', kind: 'set', contains: 10 }, 0),
      ),
      say('The $10 never reached the cache. It must be late, not lost.', run.has(oldSet, 0)),
    ],
    harderGoal: {
      id: 'place-the-pause',
      text: 'Move Web’s pause so that $10 stays cached.',
      when: [isCacheStale, hasLateSet],
      system: {
        // Admin no longer waits for Web's query, so a pause can also come too early.
        scenario: { ...shop, workload: [visit(100), { ...change, at: 330 * ms }] },
        action: { label: 'Pause Web', command: pause('web'), endCommand: resume('web') },
        faultDurationUs: 250 * ms,
        timeline: { ...timeline, untilUs: 850 * ms },
      },
      start: ['action from 450ms to 700ms'],
      prompt: 'Web is paused while the delete arrives, but that does no harm. Drag the pause.',
      hint: 'Web must read before Admin’s write, and set after Admin’s delete. Which two messages must the pause separate?',
      solution: ['action from 260ms to 510ms'],
      explanations: [
        {
          ...say(
            'Only the gap between Web’s query and its set is dangerous. The write and the delete must both fit into it.',
          ),
          keyMoment: oldSetComesLast,
        },
      ],
      misses: [
        sayTiming(
          '“set $10” left {gap} before the pause, so the delete came last and removed it.',
          run.inOrder({ ...oldSet, type: 'sent' }, pauseOfWeb),
        ),
        sayTiming(
          'The pause held back Web’s query too. It arrived {gap} after the write, and read the new $12.',
          run.inOrder({ type: 'persisted' }, { type: 'delivered', kind: 'query' }),
        ),
      ],
    },
  },
  brief,
  {
    kind: 'live',
    id: 'start-a-stampede',
    title: 'Overload the database',
    situation:
      'A shop changes a price, and one visitor fills the cache. Then ten visitors come at once. The database can run eight queries at a time.',
    rules: 'Make the database reject a query, while the cache keeps answering.',
    concept: 'Cache stampede',
    hints: ['What does each of the ten visitors do if the entry is missing just then?'],
    scenario: {
      ...shop,
      // The axis then agrees with the slider's times.
      tryStartUs: 0,
      workload: [{ ...change, at: 100 * ms }, visit(150)],
      script: [
        { when: { type: 'completed', node: 'web' }, afterUs: 160 * ms, command: invoke('web', 'crowd') },
      ],
      knobs: [
        ...shop.knobs,
        slider('change', 'New price at', startOf('change'), range(100, 800, 50, 'ms'), { default: 100 }),
      ],
    },
    variant: { knobs: { visitors: 10 }, params: { queryUs: 90 * ms, crowdGapUs: 5 * ms } },
    healthy: 'One visitor fills the cache, so the ten who come at 600 ms need no query.',
    slider: 'change',
    timeline: crowdTimeline,
    settleUs: SETTLE_US,
    goal: [isOverloaded, crowdMisses],
    solution: ['slider 450'],
    outcomes: [
      { ...overloaded, status: 'degraded' },
      { when: [isCacheStale], text: 'A stale price, but no overload', status: 'degraded' },
      { when: [run.counts('answeredReads', 11)], text: 'Every visitor gets a price', status: 'ok' },
      { when: [not(isOverloaded)], text: 'No query was rejected', status: 'degraded' },
    ],
    explanations: [
      {
        ...say(
          'The cache answered so late that Web gave up, and asked the database. Can you do it with a fast cache?',
          crowdTimesOut,
        ),
        keyMoment: crowdFillsDatabase,
      },
      {
        ...say('The entry was missing when the crowd came, so the visitors all sent the same query.'),
        keyMoment: keyMoment(
          { before: { type: 'delivered', kind: 'query', nth: 6 } },
          'The cache is empty, so every visitor sends the same query.',
          now.node('cache', { state: { price: null } }),
          now.waiting('query'),
        ),
      },
    ],
    misses: [
      say(
        'But the cache didn’t answer every read in time. Can you overload the database while the cache works?',
        isOverloaded,
      ),
      say(
        'Not even the first visitor got a price. Undo your faults, and time the new price instead.',
        run.counts('answeredReads', 0),
      ),
      say(
        'The delete arrived {gap} after the crowd had begun to read the entry. What if it came sooner?',
        run.inOrder(hit, deletion),
      ),
      say(
        'The entry was filled after the delete, and the crowd could read it. What if the delete came later?',
        run.inOrder(deletion, hit),
      ),
      say('The entry was in the cache when the crowd came. What if it was missing just then?', run.has(hit)),
      say('Too few queries reached the database together. Undo your faults, and time the new price instead.'),
    ],
  },
  {
    kind: 'break',
    id: 'beat-the-lease',
    replaces: ['stale-price'],
    title: 'Show the old price, despite leases',
    situation:
      'Admin changes $10 to $12, and then deletes the cached price. Leases make the cache refuse a late set. Web is fetching the price for one visitor.',
    rules:
      'Show $10 to a visitor who comes after Admin is done. Web uses <Term name="request coalescing">coalescing</Term>.',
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
        reaction: { person: 'Sam', mood: 'annoyed', says: 'I had already changed it!' },
      },
      {
        when: [not(isChanged)],
        text: 'Admin’s change isn’t finished',
        status: 'degraded',
        reaction: { person: 'Sam', mood: 'waiting', says: 'Is my new price saved?' },
      },
      {
        when: [run.hasFacts({ refusedPrice: 10 })],
        decidedBy: [{ type: 'delivered', kind: 'set' }],
        text: 'The cache refused the late, old $10',
        status: 'ok',
        reaction: { person: 'Sam', mood: 'pleased', says: 'New visitors will see $12.' },
      },
      {
        when: [not(isReadStale)],
        decidedBy: [{ type: 'timer fired', node: 'web' }],
        text: 'No $10 for visits after Admin was done',
        status: 'ok',
        reaction: { person: 'Sam', mood: 'pleased', says: 'New visitors will see $12.' },
      },
    ],
    fix: { variant: { knobs: { coalesces: false } } },
  },
);
