import { describe, expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { scenarioProblems } from '#/course/catalogue/sense';
import { exploreScenario } from '#/scenario/explore';
import { finish } from '#/scenario/finish';
import { loadProtocol } from '#/scenario/protocol';
import { resultAt } from '#/scenario/result';
import { type Scenario, scenario as schema, type Variant } from '#/scenario/schema/scenario';

const module = await loadProtocol('posts');
const read = async (name: 'quiz-show' | 'old-table') =>
  schema.parse(await scenarioLoaders[name]()) as Scenario;
const [quiz, table] = [await read('quiz-show'), await read('old-table')];

const end = (scenario: Scenario, knobs: Variant['knobs'] = {}, more: Variant = {}) => {
  const run = finish(scenario, module, { ...more, knobs });
  const shown = module.observers.shown?.(run.view);
  return { shown, says: resultAt(scenario, module, { ...run, metrics: null })?.says };
};
const explored = (scenario: Scenario, order: string) => {
  const bounds = scenario.explore as NonNullable<Scenario['explore']>;
  const found = exploreScenario({ ...scenario, explore: { ...bounds, params: { order } } }, module, {
    properties: Object.keys(module.properties),
  });
  return { complete: found.complete, broken: Object.keys(found.violations).sort() };
};

it.each([quiz, table])('$name is well formed', (scenario) => {
  expect(scenarioProblems(scenario, module)).toEqual([]);
});

it('says what has come of a run in at most 60 characters, at every moment', () => {
  const told = [quiz, table].flatMap((scenario) =>
    Array.from({ length: 100 }, (_, i) => {
      const stop = { atUs: Math.round((scenario.stop.atUs * (i + 1)) / (scenario === quiz ? 1000 : 100)) };
      return end({ ...scenario, stop }).says ?? '';
    }),
  );
  expect(told.filter((sentence) => sentence.length > 60 || /[{}]|undefined|NaN/.test(sentence))).toEqual([]);
});

describe('two buzzers', () => {
  it('each screen has its own winner, unless a server sets the order', () => {
    expect(end(quiz)).toEqual({
      shown: 'Oslo: Ann, Ben; Lisbon: Ben, Ann',
      says: 'Oslo saw Ann first, Lisbon saw Ben first.',
    });
    expect(end(quiz, { order: 'by the last' })).toEqual({
      shown: 'Oslo: Ben, Ann; Lisbon: Ben, Ann',
      says: 'All screens show Ben first. Ann waited 60 ms.',
    });
    expect(end(quiz, { order: 'by the first' }).says).toBe('All screens show Ann first. Ben waited 60 ms.');
    expect(end(quiz, { gap: 40 }).says).toBe('All screens show Ann first.');
  });
  it('whatever the schedule', () => {
    const one = 'all screens show one order';
    expect(explored(quiz, 'as it arrives')).toEqual({ complete: true, broken: [one] });
    expect(explored(quiz, 'causes first')).toEqual({ complete: true, broken: [one] });
    expect(explored(quiz, 'by the first')).toEqual({ complete: true, broken: [] });
    expect(explored(quiz, 'by the last')).toEqual({ complete: true, broken: [] });
  });
});

describe('a question that comes late', () => {
  it('costs a table, unless the answer waits for it', () => {
    expect(end(table)).toEqual({
      shown:
        'Ann: Delete it?, Still used?, Yes., Deleted.; Bob: Delete it?, Still used?, Yes., Deleted.; Cem: Delete it?, Yes., Deleted., Still used?',
      says: 'Cem saw “Yes.” without its question, and acted.',
    });
    expect(end(table, { 'ann-to-cem': 0.1 }).says).toBe('Everybody saw the question before the answer.');
    expect(end(table, { hold: 'causes first' }).says).toBe('Everybody saw the question before the answer.');
    expect(end(table, { 'ann-to-cem': 2.5 }).says).toBe('Cem saw “Yes.” before its question.');
    expect(end({ ...table, stop: { atUs: 4_000_000 } }).says).toBe('Cem sees “Yes.” without its question.');
  });
  it('whatever the schedule', () => {
    expect(explored(table, 'as it arrives').broken).toContain('no reply comes first');
    expect(explored(table, 'causes first').broken).not.toContain('no reply comes first');
    expect(explored(table, 'by the first').broken).toEqual([]);
  });
});
