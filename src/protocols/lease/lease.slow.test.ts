import { describe, expect, it } from 'vitest';
import { exploreScenario } from '#/engine/analysis/explore';
import { fuzzScenario } from '#/engine/analysis/fuzz';
import { getResult } from '#/engine/results/result';
import { runToEnd } from '#/engine/runs/finished-run';
import { type Scenario, scenario as schema, type Variant } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '../load-protocol';
import frozenLease from './scenarios/frozen-lease';
import sharedStorage from './scenarios/shared-storage';
import threeCopies from './scenarios/three-copies';

const module = await loadProtocol('lease');
const scenario = schema.parse(frozenLease);

const getResultText = (knobs: Variant['knobs'], overrides: Variant = {}, base = scenario) => {
  const run = runToEnd(base, module, { ...overrides, knobs });
  return getResult(base, module, { ...run, metrics: null }).text;
};

it('summarizes in at most 60 characters throughout the run', () => {
  const summaries = Array.from({ length: 100 }, (_, i) =>
    getResultText({}, {}, { ...scenario, stop: { atUs: (i + 1) * 70_000 } }),
  );
  expect(summaries.filter((text = '') => text.length > 60 || /[{}]|undefined/.test(text))).toEqual([]);
});

describe('a lock holder that pauses', () => {
  it('double-books if the pause outlasts its lease', () => {
    expect(getResultText({})).toBe('Booked twice: by B for Bob, by A for Nora.');
    const bookedOnceText = 'The table is booked once: by A for Nora.';
    expect([
      getResultText({ freeze: 2 }),
      getResultText({ lease: 10 }),
      getResultText({ freeze: 0 }),
    ]).toEqual([bookedOnceText, bookedOnceText, bookedOnceText]);
  });
  it('is stopped by a storage check, or by checking its own lease', () => {
    for (const knobs of [
      { checks: 'all tokens' },
      { checks: 'write tokens' },
      { checks: 'free table' },
      { 'checks-lease': true },
    ])
      expect(getResultText(knobs)).toBe('The table is booked once: by B for Bob.');
  });
});

it('double-books in some schedule unless the storage checks all tokens or the table', () => {
  const exploreWith = (checks: string) => {
    const explore = { ...scenario.explore, params: { checks } } as Scenario['explore'];
    const result = exploreScenario({ ...scenario, explore }, module, {
      properties: ['the table is booked at most once', 'somebody gets the table'],
    });
    return { complete: result.complete, violated: Object.keys(result.violations) };
  };
  const unsafe = { complete: true, violated: ['the table is booked at most once'] };
  expect(['nothing', 'write tokens', 'passive reads'].map(exploreWith)).toEqual([unsafe, unsafe, unsafe]);
  const safe = { complete: true, violated: [] };
  expect([exploreWith('all tokens'), exploreWith('free table')]).toEqual([safe, safe]);
});

it.each([
  [{ copies: 1, vote: true }, 'unsafe', threeCopies],
  [{ copies: 2 }, 'safe', threeCopies],
  [{ copies: 2, takeover: 2 }, 'safe', threeCopies],
  [{ copies: 2, vote: true }, 'safe', threeCopies],
  [{ twice: true }, 'unsafe', sharedStorage],
  [{ checks: 'write tokens' }, 'unsafe', sharedStorage],
  [{ checks: 'all tokens' }, 'safe', sharedStorage],
  [{ checks: 'free table' }, 'safe', sharedStorage],
])('finds the design %o %s under random faults', (knobs, expected, base) => {
  const search = fuzzScenario(schema.parse(base), module, {
    variant: { knobs },
    schedules: 1000,
    extraEvents: 0,
    verbs: [...module.protocol.assumes, 'crash', 'restart', 'cut', 'heal', 'drop'],
    properties: ['the table is booked at most once'],
  });
  let next = search.next();
  while (!next.done) next = search.next();
  expect(next.value.counterexample ? 'unsafe' : 'safe').toBe(expected);
});
