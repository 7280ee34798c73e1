import { describe, expect, it } from 'vitest';
import { createDesign, readCase } from '#/engine/designs/designs.fixture';
import type { Card, Design } from '#/engine/designs/schema';
import { forbid, judge } from '#/engine/designs/verdict/judge.fixture';
import { compareVerdicts } from './compare-verdicts';

const OK: Card = { reply: 'ok' };
const CHARGE: Card = { call: 'charge', at: 'bank' };
const KEYED_CHARGE: Card = { ...CHARGE, key: 'user' };
const ANN = { name: 'Ann', asks: 'main' };
const RETRYING: Partial<Design> = { users: [{ ...ANN, retries: 'same key' }] };
const ONE_CHARGE: Partial<Design> = { ...RETRYING, promises: [{ effect: 'charge', atMost: 1 }] };

const judgeReported = (name: string) => judge(readCase(`reported/${name}`), { maxFailures: 1 });

describe('after an edit', () => {
  const compare = (before: Design, after: Design) => {
    const { changed, removed, isGoodDayChanged } = compareVerdicts(judge(before), judge(after));
    return [...[...changed.values(), ...removed].map(({ label }) => label), isGoodDayChanged];
  };
  const bug = createDesign([CHARGE, OK], RETRYING);
  const fix = createDesign([KEYED_CHARGE, OK], RETRYING);

  it('only a promise that now holds is cured', () => {
    expect(compare(bug, fix)).toEqual(['No longer listed', false]);
    expect(compare({ ...bug, ...ONE_CHARGE }, fix)).toEqual(['No longer listed', false]);
    expect(compare({ ...bug, ...ONE_CHARGE }, { ...bug, ...ONE_CHARGE, users: [ANN] })).toEqual([
      'No longer listed',
      false,
    ]);
    expect(compare({ ...bug, ...ONE_CHARGE }, { ...fix, ...ONE_CHARGE })).toEqual(['Cured', false]);
  });

  it('a row is new, but not for having become a promise', () => {
    expect(compare(fix, createDesign([KEYED_CHARGE, { write: 'x' }, OK], RETRYING))).toEqual(['New', true]);
    expect(compare(bug, forbid(bug, judge(bug).first))).toEqual([false]);
  });

  it('a row says which causes are gone', () => {
    const after = judgeReported('reminders.fix');
    const { changed } = compareVerdicts(judgeReported('reminders.bug'), after);
    expect(changed.get(after.first.key)?.detail).toMatch(/No longer if .*smtp is unreachable/);
  });
});
