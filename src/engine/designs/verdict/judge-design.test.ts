import { describe, expect, it } from 'vitest';
import { createDesign, readCase } from '../designs.fixture';
import type { Card, Design } from '../schema';
import { formatCell } from './failure-table';
import { forbid, judge } from './judge.fixture';
import { describeOverlap } from './races';

const OK: Card = { reply: 'ok' };
const CHARGE: Card = { call: 'charge', at: 'bank' };
const KEYED_CHARGE: Card = { ...CHARGE, key: 'user' };
const ANN = { name: 'Ann', asks: 'main' };
const BOB = { name: 'Bob', asks: 'main', value: 2 };
const RETRYING: Partial<Design> = { users: [{ ...ANN, retries: 'same key' }] };
const INSISTING: Partial<Design> = { users: [{ ...ANN, retries: 'same key', insists: true }] };
const ONE_CHARGE: Partial<Design> = { ...RETRYING, promises: [{ effect: 'charge', atMost: 1 }] };
const withoutPromises = (name: string): Design => ({ ...readCase(name), promises: [] });
const judgeReported = (name: string, changes: Partial<Design> = {}) =>
  judge({ ...readCase(`reported/${name}`), ...changes }, { maxFailures: 1 });

describe('green', () => {
  it('needs a stated promise', () => {
    expect(judge(createDesign([KEYED_CHARGE, OK], RETRYING))).toMatchObject({
      isGreen: false,
      headline: 'No problem found.',
      caveats: [expect.stringContaining('good day'), expect.stringContaining('1 user and up to 2 failures')],
    });
    expect(judge(createDesign([KEYED_CHARGE, OK], ONE_CHARGE)).isGreen).toBe(true);
  });

  it('is withheld while there are other problems', () => {
    expect(judge(createDesign([KEYED_CHARGE, { write: 'x' }, OK], ONE_CHARGE))).toMatchObject({
      status: 'has problems',
      isGreen: false,
      headline: 'The promise holds, but 1 other problem was found.',
    });
  });

  it.each<[string, Design, string]>([
    ['does nothing', createDesign([{ read: 'x' }, OK]), 'No card changes'],
    [
      'never writes a higher value',
      createDesign([{ write: 'y', value: 0, only: 'higher' }, OK]),
      'never took effect',
    ],
    [
      'copies only a missing row',
      createDesign([{ read: 'x' }, { write: 'copy', value: { read: 'x' } }, OK]),
      'never took effect',
    ],
    [
      'always rolls a write back',
      createDesign([{ transaction: [{ write: 'x' }, { reply: 'ok', stop: true }] }]),
      'card 2 (save x)',
    ],
    [
      'publishes to a consumer that does nothing',
      createDesign([], {
        flows: [
          { name: 'main', service: 'app', on: 'request', steps: [{ write: 'x' }, { publish: 'jobs' }, OK] },
          { name: 'consumer', service: 'app', on: 'jobs', steps: [{ ack: true }] },
        ],
      }),
      'The consumer of jobs',
    ],
    ['excludes a failure', createDesign([{ write: 'x' }, OK], { without: ['crash'] }), 'excludes'],
    [
      'promises a misspelt text',
      createDesign([{ write: 'x', value: 'paid' }, OK], {
        promises: [{ never: [{ item: 'x', is: 'payed' }] }],
      }),
      '“payed”',
    ],
    ['saves none of its users’ values', readCase('reported/unstored-values'), 'in product or index'],
    ['depends on the order of calls', readCase('reported/call-order'), 'The order of the calls'],
  ])('is withheld from a design that %s', (_, design, gap) => {
    const promises: Design['promises'] = [...design.promises, { possible: [{ told: 'ok' }] }];
    const { report, isGreen, caveats, keptPromises } = judge({ ...design, promises }, { maxFailures: 0 });
    expect([report.verdict, isGreen, keptPromises]).toEqual(['holds', false, []]);
    expect(caveats.join()).toContain(gap);
  });

  it('is not withheld for a branch that the fix has made dead', () => {
    const { isGreen, caveats } = judgeReported('dead-branch', {
      items: { row: { in: 'db', per: 'user' } },
      users: [{ name: 'Ann', asks: 'save', retries: 'same key' }],
      promises: [{ effect: 'not found', atMost: 0 }],
    });
    expect(isGreen).toBe(true);
    expect(caveats.join()).toContain('never took effect');
  });
});

describe('the headline', () => {
  it('reads as no pass for one user who never retries', () => {
    expect(judgeReported('one-user').headline).toContain('you haven’t tried a second user or retries');
  });

  it('says when the last request wins, and shows both orders', () => {
    const design = createDesign([{ write: 'x', value: { request: true } }, OK], { users: [ANN, BOB] });
    const { headline, goodDays } = judge(design);
    expect(headline).toBe('No problem found, but the order of the requests decides the value of x.');
    expect(goodDays.flatMap(({ left }) => left)).toEqual(['x is 2 (Bob’s)', 'x is 1 (Ann’s)']);
  });

  it.each([
    ['reported/presence', 'the value of presence'],
    ['everyday/expiring-presence', 'the value of online'],
    ['everyday/unsubscribe', 'whether “email” happens'],
  ])('says what the order decides in %s', (name, subject) => {
    expect(judge(readCase(name)).headline).toBe(
      `No problem found, but the order of the requests decides ${subject}.`,
    );
  });

  it('says so beside gaps, and beside a promise that is about something else', () => {
    const judgePresence = (changes: Partial<Design>) => judgeReported('presence', changes).headline;
    expect(judgePresence({ without: ['crash'] })).toMatch(
      /order of the requests decides.*, and the check has gaps/,
    );
    expect(judgePresence({ promises: [{ possible: [{ told: 'ok' }] }] })).toContain(
      'order of the requests decides',
    );
    expect(judgePresence({ promises: [{ never: [{ item: 'presence', is: 3 }] }] })).not.toContain('order');
  });

  it('doesn’t blame the order for who gets which ticket', () => {
    const design = createDesign(
      [{ change: 'y', by: 1 }, { write: 'x', value: { read: 'y', plus: 100 } }, OK],
      {
        items: { x: { in: 'db', per: 'user' }, y: { in: 'db', start: 0 } },
        users: [ANN, BOB],
      },
    );
    expect(judge(design, { maxFailures: 0 }).headline).toMatch(/^No problem found so far/);
  });

  it('names the parts that don’t fail', () => {
    const { problems, caveats } = judgeReported('reliable-provider', { reliable: ['stripe'] });
    expect(problems).toEqual([]);
    expect(caveats).toContain('This assumes that stripe never fails.');
  });

  it('names an ignored item', () => {
    const design = createDesign([CHARGE, { write: 'x' }, OK], { items: { x: { in: 'db', ignored: true } } });
    const { problems, caveats } = judge(design);
    expect(problems).toEqual([]);
    expect(caveats).toContain('You ignore the final value of x.');
  });
});

describe('the list', () => {
  it.each([
    ['ack-first', 1, 'Ann was told ok, but handled is missing'],
    ['bids', 0, 'Lost update: Bob was told ok, but highest bid is 120 (Ann’s) instead of 200 (Bob’s)'],
    ['inventory', 0, 'Ann and Bob were both told ok, but one of them should be refused'],
    [
      'late-write',
      1,
      'Out of order: Bob asked after Ann was told ok, but address is 1 (Ann’s) instead of 2 (Bob’s)',
    ],
    ['lease.bug', 1, 'Lost update: Ann and Bob were both told ok, but report is 1 instead of 2'],
    [
      'lost-update',
      0,
      'Lost update: Ann and Bob were both told ok, but fields in document is 1 instead of 2',
    ],
    [
      'revoked-access',
      0,
      'Out of order: Bob asked after Admin was told ok, but “send file” happened for Bob when it shouldn’t',
    ],
    ['wrong-owner', 1, 'Stale cache: cached is 1 while price is 2 (Ann’s), until cached expires'],
  ])('starts with the bug of %s, which can be forbidden', (name, failures, title) => {
    const design = readCase(`reported/${name}`);
    const { first } = judgeReported(name);
    expect(first).toMatchObject({ title, failures, severity: 'unexpected' });
    expect(judgeReported(name, forbid(design, first)).first).toMatchObject({ failures, severity: 'broken' });
  });

  it('has one row for both mirror images', () => {
    const value = { request: true } as const;
    const design = createDesign([{ write: 'x', value }, { write: 'y', value }, OK], { users: [ANN, BOB] });
    expect(judge(design, { maxFailures: 0 }).problems).toHaveLength(1);
    expect(judgeReported('late-write').problems).toHaveLength(1);
  });

  it('doesn’t repeat a race with a failure that only costs the answers', () => {
    const { titles } = judgeReported('inventory', {
      users: [ANN, BOB].map((user) => ({ ...user, asks: 'submit' })),
    });
    expect(titles).toEqual([
      'Ann and Bob were both told ok, but one of them should be refused',
      'stock is 0, but reservation is missing for both Ann and Bob',
    ]);
  });

  it('hides no failure behind a race, even one that breaks a promise', () => {
    const design = forbid(readCase('reported/inventory'), judgeReported('inventory').first);
    expect(judgeReported('inventory', design).titles).toContain(
      'Bob was refused, although reservation for Bob is saved',
    );
  });

  it('takes an item for a cached copy only if a card fills it from a read', () => {
    expect(judgeReported('evicted-cart').titles).toContain('Ann was told ok, but cart is missing');
  });

  it('names half-done work by where it stopped', () => {
    expect(judgeReported('upload').titles).toEqual([
      'blob is saved, but row is missing',
      'row is saved, but thumb is missing',
    ]);
  });

  it('counts a harmless refusal, a lease and a token as minor', () => {
    const { status, problems } = judgeReported('lease.fix');
    expect(status).toBe('no problem found');
    expect(problems.map(({ items }) => items.toSorted())).toEqual([[], ['lease'], ['fence', 'token']]);
    expect(judgeReported('conflict').first.reason).toContain('since it was read');
  });

  it('takes a version that guards nothing for no token', () => {
    const design = createDesign([
      { change: 'y', by: 1 },
      { write: 'x', value: { read: 'y' }, only: 'higher' },
      OK,
    ]);
    expect(judge(design).status).toBe('has problems');
  });

  it('takes a number that two users get for no token', () => {
    const count: Card = { if: 'last', is: 'ok', then: [{ change: 'y', by: 1 }] };
    const design = createDesign(
      [{ read: 'y' }, { write: 'x', value: { read: 'y' }, only: 'absent' }, count, OK],
      {
        items: { x: { in: 'db', per: 'user' }, y: { in: 'db', start: 1 } },
        users: [ANN, BOB],
      },
    );
    expect(judge(design, { maxFailures: 0 }).status).toBe('has problems');
  });

  it('excuses no user’s ending with another’s good day', () => {
    const design = createDesign([{ change: 'x', by: { request: true } }, OK], {
      items: { x: { in: 'db', per: 'user', start: 0 } },
      users: [{ ...ANN, retries: 'same key' }, BOB],
    });
    const { first } = judge(design, { maxFailures: 1 });
    expect(first.title).toContain('x for Ann is 2 instead of 1');
    expect(judge(forbid(design, first), { maxFailures: 0 }).status).toBe('holds');
  });

  it('raises no false alarm for six users, and says that their order is unchecked', () => {
    const users = [...'ABCDEF'].map((name, i) => ({ name, asks: 'main', value: i + 1 }));
    const design = createDesign([{ write: 'x', value: { request: true }, only: 'absent' }, OK], { users });
    expect(judge(design, { maxFailures: 0 })).toMatchObject({
      problems: [],
      headline: expect.stringContaining('gaps'),
    });
  });

  it('finds a row that a new key has saved twice', () => {
    const design = createDesign([{ write: 'order' }, OK], {
      items: { order: { in: 'db', per: 'key' } },
      users: [{ ...ANN, retries: 'new key' }],
    });
    expect(judge(design).titles).toEqual(['order is saved more than once, under different keys']);
  });

  it('finds a stale cache or a repeated call on a good day', () => {
    for (const design of [withoutPromises('probe-cache.never-cleared'), createDesign([CHARGE, CHARGE, OK])])
      expect(judge(design).first.reason).toContain('a good day ends like this');
  });

  it('tells a row that was never saved from one that has expired', () => {
    const design = createDesign([KEYED_CHARGE, { write: 'x', expires: true }, OK]);
    const forbidden = forbid(design, judge(design).first);
    expect(judge(forbidden).titles).toEqual(['“charge” happened, but x is missing']);
    expect(judge({ ...forbidden, ...INSISTING }).status).toBe('holds');
  });

  it('has no row for two bugs together, and sets apart the failures after which a user gives up', () => {
    const then: Card[] = [CHARGE, { write: 'x' }, { call: 'email', at: 'backup', key: 'user' }];
    const design = createDesign([{ read: 'x' }, { if: 'x', is: 'missing', then }, OK], RETRYING);
    const { problems, first } = judge(design);
    expect(problems.map(({ failures }) => failures)).toEqual([1, 1]);
    expect(first.reason).toMatch(/Ann retries\..* When a user gives up, also if .*bank loses a reply/);
  });

  it('explains an ok after a refused save', () => {
    const save: Card = { write: 'y', value: { read: 'y', plus: 1 }, only: 'unchanged' };
    const { first } = judge(createDesign([{ read: 'y' }, save, OK], { users: [ANN, BOB] }));
    expect(first.reason).toContain('since it was read');
  });

  it('hides no second charge behind a second email', () => {
    const design = createDesign([{ call: 'email', at: 'backup' }, CHARGE, OK], INSISTING);
    expect(judge(design).titles.join()).toContain('“charge” happened more than once');
  });
});

describe('a title', () => {
  const judgeEveryday = (name: string) => judge(readCase(`everyday/${name}`), { maxFailures: 1 });

  it('is true at the end of each cause’s run', () => {
    const { first } = judgeReported('seat-sweeper');
    expect(first.title).toContain('Ann was told ok, but seat is 0');
    expect(first.otherStories).not.toEqual([]);
    for (const { seen, left } of [...first.otherStories, ...first.siteStories])
      expect([seen, left]).toEqual([expect.stringContaining('Ann was told ok'), ['seat is 0']]);
  });

  it('leaves out the answers, or names only the promise, if the causes end differently', () => {
    expect(judgeEveryday('fee-and-deposit').first.title).toBe('Lost update: balance is 97 instead of 107');
    expect(judgeEveryday('one-winner').titles).toEqual([
      'This promise breaks: In the end, Ann was told ok or Bob was told ok',
    ]);
  });

  it('says “until” only of a harm that an expiry ends', () => {
    const stories = judgeEveryday('session-audit').problems.flatMap((each) => [each, ...each.siteStories]);
    expect(new Set(stories.map(({ title }) => title))).toEqual(
      new Set(['Ann was told ok, but audit is missing', 'session is saved, but audit is missing']),
    );
  });

  it('calls a cache stale only if it differs from its original', () => {
    expect(judgeEveryday('cached-role').titles.filter((title) => title.startsWith('Stale'))).toEqual([
      'Stale cache: cached is “admin” while role is “member”, until cached expires',
    ]);
  });
});

describe('one run', () => {
  it('is one problem, and “Must not happen” forbids all that is wrong with it', () => {
    const { headline, first } = judgeReported('last-admin');
    expect(headline).toBe('1 problem found.');
    expect(JSON.stringify(first.prohibitions)).toMatch(/"told":"ok".*"item":"Ann is admin"/);
  });

  it('is one problem if it breaks two promises, and names both', () => {
    const design = readCase('everyday/on-call');
    const { headline, problems } = judge(design, { maxFailures: 1 });
    expect(headline).toBe('2 promises break.');
    expect(problems.map(({ brokenPromises }) => new Set(brokenPromises))).toEqual([new Set(design.promises)]);
  });
});

it('tells a crash of several flows at the step where it leaves work half done', () => {
  expect(judgeReported('password-reset').problems.map(({ reason }) => reason)).toContain(
    'If auth crashes before saving token (which also stops “reset” for Eve).',
  );
});

it('doesn’t let a limit excuse a call that a good day repeats', () => {
  const design = createDesign([CHARGE, CHARGE, OK], { promises: [{ effect: 'charge', atMost: 2 }] });
  expect(judge(design, { maxFailures: 0 }).status).toBe('has problems');
});

describe('a background job', () => {
  const sweeper = readCase('reported/sweeper.fix');
  const withSteps = (steps: Card[]) => ({
    flows: sweeper.flows.map((flow) => (flow.on === 'request' ? { ...flow, steps } : flow)),
    parts: { ...sweeper.parts, bank: 'outside' as const },
    promises: [],
  });

  it('may come first, and have the user refused', () => {
    const { report, problems, goodDays } = judge(sweeper);
    expect([report.verdict, report.searchedFailures]).toEqual(['holds', 2]);
    expect(problems.filter(({ failures }) => failures === 0)).toEqual([]);
    expect(goodDays.map(({ title }) => title)).toEqual(['Good day', 'Good day (“sweep”, then Ann)']);
  });

  it('hides no failure by coming first', () => {
    const { first } = judgeReported('sweeper.bug');
    expect(first).toMatchObject({
      severity: 'broken',
      failures: 1,
      title: expect.stringContaining('blob is gone'),
    });
  });

  it('excuses no request that ignores it, or that is refused after a charge', () => {
    const ignoring: Card[] = [{ write: 'attachment', value: 'linked' }, OK];
    for (const steps of [ignoring, [CHARGE, ...(sweeper.flows[0]?.steps ?? [])]])
      expect(judgeReported('sweeper.fix', withSteps(steps)).first).toMatchObject({
        severity: 'unexpected',
        failures: 0,
      });
  });

  it('may come last, if a user can only succeed before it', () => {
    const design = createDesign([], {
      users: [ANN, { ...BOB, asks: 'redeem' }],
      flows: [
        { name: 'main', service: 'app', on: 'request', steps: [{ write: 'x' }, OK] },
        {
          name: 'redeem',
          service: 'app',
          on: 'request',
          steps: [{ delete: 'x' }, { if: 'last', is: 'ok', then: [OK], else: [{ reply: 'refused' }] }],
        },
        { name: 'sweep', service: 'app', on: 'timer', steps: [{ delete: 'x' }] },
      ],
    });
    expect(judge(design, { maxFailures: 0 }).titles).toEqual([]);
  });
});

describe('one problem hides no other', () => {
  it('lists a crash that ends like a race, and no failure that only accompanies the race', () => {
    const { first, table, problems } = judgeReported('search-index');
    expect(first.failures).toBe(0);
    expect(first.otherStories.map(({ reason }) => reason).join()).toContain(
      'If api crashes before publishing',
    );
    expect(table[0]?.cells.map((cell) => formatCell(cell, problems))).toEqual([
      'Problem 1',
      'No other problem',
      'No other problem',
    ]);
  });

  it('lists each pair of flows whose race is enough', () => {
    const steps: Card[] = [{ read: 'y' }, { write: 'y', value: { read: 'y', plus: 1 } }, OK];
    const design = createDesign([], {
      users: [ANN, BOB, { name: 'Cat', asks: 'import' }],
      flows: ['main', 'import'].map((name) => ({ name, service: 'app', on: 'request', steps })),
      promises: [{ then: [{ item: 'y', is: 3 }] }],
    });
    const { first, program } = judge(design, { maxFailures: 0 });
    expect([first, ...first.otherStories].map(({ moves }) => describeOverlap(program, moves)).sort()).toEqual(
      ['It is enough that two runs of “main” overlap.', 'It is enough that “import” and “main” overlap.'],
    );
    expect(judgeReported('lost-update').first.otherStories).toEqual([]);
  });

  it('only warns if no run says ok, and still tries failures', () => {
    const { status, isGreen, caveats } = judge(
      createDesign([KEYED_CHARGE, { reply: 'refused' }], ONE_CHARGE),
    );
    expect([status, isGreen]).toEqual(['holds', false]);
    expect(caveats.join()).toContain('No user was told ok');
    expect(judge(createDesign([CHARGE, { reply: 'refused' }], ONE_CHARGE)).first.failures).toBe(1);
  });

  it('goes on after a promise that every run breaks', () => {
    const promises: Design['promises'] = [
      { never: [{ item: 'x', is: 1 }] },
      { possible: [{ told: 'refused' }] },
      { effect: 'charge', atMost: 1 },
    ];
    expect(judge(createDesign([{ write: 'x' }, CHARGE, OK], { ...INSISTING, promises })).headline).toBe(
      '3 promises break.',
    );
  });

  it('crashes several flows only where one isn’t enough', () => {
    const judgeLimit = (atMost: number) =>
      judge(
        createDesign([CHARGE, { read: 'x' }, OK], {
          users: [ANN, BOB].map((user) => ({ ...user, retries: 'same key' })),
          promises: [{ effect: 'charge', atMost }],
        }),
        { maxFailures: 1 },
      ).first;
    expect(JSON.stringify(judgeLimit(2))).not.toContain('service crash');
    expect(judgeLimit(3).reason).toMatch(/crashes before .* for Ann and before .* for Bob/);
  });
});

it('refers to the list in the failure table', () => {
  const { table, problems } = judge(createDesign([CHARGE, { write: 'x' }, OK]));
  expect(table.map(({ part, cells }) => [part, ...cells.map((cell) => formatCell(cell, problems))])).toEqual([
    ['app', 'Problem 1', 'No problem alone', 'No problem alone'],
    ['db', 'Problem 1', 'No problem alone', 'No problem alone'],
    ['bank', 'No problem alone', 'Problem 1', 'Problem 1'],
  ]);
});
