import { describe, expect, it } from 'vitest';
import { compileDesign } from '../compile-design';
import { describeRun } from '../describe-run';
import { createDesign, formatPlace, readCase } from '../designs.fixture';
import type { Card, Design } from '../schema';
import { type CheckOptions, checkDesign } from './check-design';

function check(design: Design, options?: CheckOptions) {
  const program = compileDesign(design);
  const report = checkDesign(program, options);
  return {
    ...report,
    story: describeRun(program, report.attack?.moves ?? []).events.map(({ text }) => text),
    marks: report.failureMap.flatMap(({ kind, place, attacks }) =>
      attacks.map(({ failures }) => `${failures}: ${kind} at ${formatPlace(place)}`),
    ),
  };
}

const OK: Card = { reply: 'ok' };
const promises = [{ effect: 'charge', atMost: 1 }];

describe('cards', () => {
  it.each([
    ['none', 'same key', 'breaks'],
    ['request', 'same key', 'holds'],
    ['request', 'new key', 'breaks'],
    ['user', 'new key', 'holds'],
  ] as const)('a call with the key "%s", retried with the %s, %s', (key, retries, verdict) => {
    const users = [{ name: 'Ann', asks: 'main', retries }];
    expect(check(createDesign([{ call: 'charge', at: 'bank', key }, OK], { users, promises })).verdict).toBe(
      verdict,
    );
  });

  it('does not share keys between providers', () => {
    const retryAt = (at: string): Card[] => [
      { call: 'charge', at: 'bank', key: 'request' },
      { if: 'last', is: 'unknown', then: [{ call: 'charge', at, key: 'request' }] },
      OK,
    ];
    expect(check(createDesign(retryAt('bank'), { promises })).verdict).toBe('holds');
    expect(check(createDesign(retryAt('backup'), { promises })).verdict).toBe('breaks');
  });

  it('rolls back only the writes to the transaction’s database', () => {
    const checkWrite = (item: string) =>
      check(
        createDesign([{ transaction: [{ write: item }, { reply: 'ok', stop: true }] }], {
          promises: [{ never: [{ item, is: 'present' }] }],
        }),
      );
    expect(checkWrite('x').verdict).toBe('holds');
    expect(checkWrite('copy').verdict).toBe('breaks');
  });

  it('counts a timer’s calls as those of the only user', () => {
    const checkKey = (key: 'none' | 'user') => {
      const charge: Card = { call: 'charge', at: 'bank', key };
      const design = createDesign([charge, OK], { promises: [{ effect: 'charge', atMost: 1, each: true }] });
      const steps: Card[] = [
        { write: 'x', only: 'absent' },
        { if: 'last', is: 'ok', then: [charge] },
      ];
      return check(
        { ...design, flows: [...design.flows, { name: 'recover', service: 'app', on: 'timer', steps }] },
        { maxFailures: 0 },
      );
    };
    expect(checkKey('none').verdict).toBe('breaks');
    expect(checkKey('user').verdict).toBe('holds');
  });

  it('counts on from a large first value', () => {
    const design = createDesign([{ change: 'y', by: -1 }, OK], {
      items: { y: { in: 'db', start: 100 } },
      promises: [{ if: [{ told: 'ok' }], then: [{ item: 'y', is: 99 }] }],
    });
    expect(check(design)).toMatchObject({ verdict: 'holds', bounds: [] });
  });
});

describe('numbers', () => {
  it('lets a lower bid replace a higher one', () => {
    const bids = readCase('reported/bids');
    const { attack, story } = check({
      ...bids,
      promises: [{ forbid: [{ told: 'ok' }, { item: 'highest bid', isBelow: { request: true } }] }],
    });
    expect(attack?.failures).toBe(0);
    expect(story.findLast((text) => text.includes('sets'))).toBe('site (Ann) sets highest bid to 120.');
  });

  it.each([
    [{ item: 'y', isBelow: 0 }, 'holds'],
    [{ item: 'y', isAbove: 0 }, 'holds'],
    [{ item: 'y', isAbove: -1 }, 'breaks'],
    [{ item: 'x', isBelow: 1 }, 'breaks'],
  ])('compares strictly, and takes a missing row for 0: never %j %s', (fact, verdict) => {
    expect(check(createDesign([OK], { promises: [{ never: [fact] }] })).verdict).toBe(verdict);
  });

  it.each([
    [false, 'breaks'],
    [true, 'holds'],
  ])('takes the user’s value from a balance: with lock %s, it %s', (lock, verdict) => {
    const transaction: Card[] = [
      { read: 'y', lock },
      { if: 'y', isBelow: { request: true }, then: [{ reply: 'refused', stop: true }] },
      { change: 'y', by: { request: true }, subtracts: true },
    ];
    const design = createDesign([{ transaction }, OK], {
      items: { y: { in: 'db', start: 100 } },
      users: ['Ann', 'Bob'].map((name) => ({ name, asks: 'main', value: 60 })),
      promises: [{ never: [{ item: 'y', isBelow: 0 }] }],
    });
    expect(check(design).verdict).toBe(verdict);
  });

  it('has room for a large amount that retries add three times', () => {
    const users = [{ name: 'Ann', asks: 'main', value: 500, retries: 'same key' as const }];
    expect(check(createDesign([{ change: 'y', by: { request: true } }, OK], { users })).bounds).toEqual([]);
  });
});

describe('a timer’s key', () => {
  const charge: Card = { call: 'charge', at: 'bank', key: 'run' };
  const checkTimer = (steps: Card[]) =>
    check(
      createDesign([], { users: [], promises, flows: [{ name: 'job', service: 'app', on: 'timer', steps }] }),
    );

  it('stays the same in an old file, and says so', () => {
    const { verdict, failureMap } = check({ ...readCase('reported/timer-key'), promises });
    expect(verdict).toBe('holds');
    expect(failureMap.map(({ place }) => formatPlace(place)).join()).toContain(
      'with the same key on each run',
    );
  });

  it('charges twice if it is new on each run', () => {
    const { attack, story } = checkTimer([
      { read: 'y' },
      { if: 'y', is: 'present', then: [charge, { delete: 'y' }] },
    ]);
    expect(attack?.failures).toBe(1);
    expect(story).toContain('A timer starts app (run 2).');
  });

  it('covers a retry within one run, also if the first call arrives after the run has ended', () => {
    const then: Card[] = [charge, { if: 'last', is: 'unknown', then: [charge] }];
    expect(checkTimer([{ delete: 'y' }, { if: 'last', is: 'ok', then }]).verdict).toBe('holds');
  });
});

describe('a reliable part', () => {
  const listFailures = (reliable: string[]) =>
    check(createDesign([{ write: 'copy' }, { call: 'charge', at: 'bank' }, OK], { reliable })).failureMap;

  it('answers every step, and evicts nothing, while its caller can still fail', () => {
    const failures = listFailures(['cache', 'bank']).filter(
      ({ kind }) => kind !== 'crash' && kind !== 'slow',
    );
    expect(failures).toMatchObject([{ kind: 'lost reply', place: { kind: 'reply' } }]);
  });

  it('gets its own steps done, but for calls to an outside service', () => {
    const failures = listFailures(['app']);
    expect(failures.map(({ kind }) => kind)).toEqual([
      'lost request',
      'lost reply',
      'late',
      'outage',
      'eviction',
    ]);
    expect(failures[0]?.place).toMatchObject({ kind: 'call' });
  });
});

describe('tests of the last step in a row', () => {
  it('catch no timeout inside an earlier one', () => {
    expect(check(readCase('reported/unknown-after-branch')).verdict).toBe('holds');
  });

  it('all ask about the same step, also around other such tests', () => {
    const wrong: Card[] = [{ write: 'copy' }];
    const inner: Card[] = [
      { read: 'y' },
      { if: 'last', is: 'ok', then: [{ delete: 'x' }] },
      { if: 'last', is: 'refused', then: wrong },
    ];
    const steps: Card[] = [
      { delete: 'x' },
      { if: 'last', is: 'refused', then: inner },
      { if: 'last', is: 'ok', then: wrong },
      OK,
    ];
    expect(
      check(createDesign(steps, { promises: [{ never: [{ item: 'copy', is: 'present' }] }] })).verdict,
    ).toBe('holds');
  });
});

describe('the verdict', () => {
  it('rejects a puzzle’s design that does nothing', () => {
    const puzzle = { ...compileDesign(createDesign([])), promisesSuccess: true };
    expect(checkDesign(puzzle).attack?.property).toBe('success');
    const promise = { possible: [{ item: 'copy', is: 1 }] };
    expect(check(createDesign([OK], { promises: [promise] })).attack?.property).toBe(promise);
  });

  it('shows one round of a message that is never acknowledged', () => {
    const design = createDesign([{ publish: 'jobs' }, OK]);
    const consumer = { name: 'job', service: 'app', on: 'jobs', steps: [{ read: 'x' }] };
    const { attack, story } = check({ ...design, flows: [...design.flows, consumer] });
    expect(attack?.property).toBe('completion');
    expect(story.slice(-2)).toEqual([
      'jobs delivers a message to app (job).',
      'app (job) reads x, and finds nothing.',
    ]);
  });

  it('stops an endless counter at a bound, and reports that', () => {
    const flows = [{ name: 'count', service: 'app', on: 'timer', steps: [{ change: 'y', by: 1 as const }] }];
    expect(check(createDesign([], { users: [], flows })).bounds).toContain('numbers');
  });

  it('never says that it holds after its budget has run out', () => {
    const report = check(readCase('oversell.fix'), { maxBytes: 60_000 });
    expect(report).toMatchObject({ verdict: 'too large', searchedFailures: 0, attack: null });
  });
});

describe('the failure map', () => {
  it('is empty for a race', () => {
    expect(check(readCase('oversell.bug'))).toMatchObject({ attack: { failures: 0 }, failureMap: [] });
  });

  it('marks only the failures that the harm needs', () => {
    expect(check(readCase('move-job.bug')).marks).toEqual([
      '1: lost reply at “retire”, card 1 (delete live)',
      '1: late at “retire”, card 1 (delete live)',
      '1: crash at “retire”, card 2 (save dead as 1)',
      '1: lost request at “retire”, card 2 (save dead as 1)',
      '1: outage at “retire”, card 2 (save dead as 1)',
    ]);
  });

  it('marks both failures of a pair', () => {
    const { marks } = check(readCase('probe-saga.refund-overtakes'));
    expect(marks).toContain('2: early expiry at open in db');
    expect(marks).toContain('2: crash at “book”, card 4 (save ticket as 1)');
    expect(marks.filter((mark) => mark.startsWith('1') || mark.includes('undo'))).toEqual([]);
  });
});
