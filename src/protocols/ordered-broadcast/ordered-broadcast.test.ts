import { describe, expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { validateScenario } from '#/course/validate';
import { exploreScenario } from '#/scenario/explore';
import { runToEnd } from '#/scenario/finished-run';
import { loadProtocol } from '#/scenario/protocol';
import { getResult } from '#/scenario/result';
import { type Scenario, scenario as schema, type Variant } from '#/scenario/schema/scenario';

const module = await loadProtocol('posts');
const loadScenario = async (name: 'quiz-show' | 'old-table') =>
  schema.parse(await scenarioLoaders[name]()) as Scenario;
const [quiz, table] = [await loadScenario('quiz-show'), await loadScenario('old-table')];

const runScenario = (scenario: Scenario, knobs: Variant['knobs'] = {}, variant: Variant = {}) => {
  const run = runToEnd(scenario, module, { ...variant, knobs });
  const screens = module.observers.shown?.(run.view);
  return { screens, text: getResult(scenario, module, { ...run, metrics: null })?.text };
};
const explore = (scenario: Scenario, order: string) => {
  const bounds = scenario.explore as NonNullable<Scenario['explore']>;
  const result = exploreScenario({ ...scenario, explore: { ...bounds, params: { order } } }, module, {
    properties: Object.keys(module.properties),
  });
  return { complete: result.complete, violated: Object.keys(result.violations).sort() };
};

it.each([quiz, table])('$name is well formed', (scenario) => {
  expect(validateScenario(scenario, module)).toEqual([]);
});

it('keeps result sentences complete and within 60 characters throughout a run', () => {
  const sentences = [quiz, table].flatMap((scenario) =>
    Array.from({ length: 100 }, (_, i) => {
      const stop = { atUs: Math.round((scenario.stop.atUs * (i + 1)) / (scenario === quiz ? 1000 : 100)) };
      return runScenario({ ...scenario, stop }).text ?? '';
    }),
  );
  expect(sentences.filter((sentence) => sentence.length > 60 || /[{}]|undefined|NaN/.test(sentence))).toEqual(
    [],
  );
});

describe('two buzzers', () => {
  it('show different winners unless a sequencer sets the order', () => {
    expect(runScenario(quiz)).toEqual({
      screens: 'Oslo: Ann, Ben; Lisbon: Ben, Ann',
      text: 'Oslo saw Ann first, Lisbon saw Ben first.',
    });
    expect(runScenario(quiz, { order: 'by the last' })).toEqual({
      screens: 'Oslo: Ben, Ann; Lisbon: Ben, Ann',
      text: 'All screens show Ben first. Ann waited 60 ms.',
    });
    expect(runScenario(quiz, { order: 'by the first' }).text).toBe(
      'All screens show Ann first. Ben waited 60 ms.',
    );
    expect(runScenario(quiz, { gap: 40 }).text).toBe('All screens show Ann first.');
  });
  it('agree in every schedule only with a sequencer', () => {
    const totalOrder = 'all screens show one order';
    expect(explore(quiz, 'as it arrives')).toEqual({ complete: true, violated: [totalOrder] });
    expect(explore(quiz, 'causes first')).toEqual({ complete: true, violated: [totalOrder] });
    expect(explore(quiz, 'by the first')).toEqual({ complete: true, violated: [] });
    expect(explore(quiz, 'by the last')).toEqual({ complete: true, violated: [] });
  });
});

describe('a delayed question', () => {
  it('makes Cem delete the table, unless delivery is causal', () => {
    expect(runScenario(table)).toEqual({
      screens:
        'Ann: Delete it?, Still used?, Yes., Deleted.; Bob: Delete it?, Still used?, Yes., Deleted.; Cem: Delete it?, Yes., Deleted., Still used?',
      text: 'Cem saw “Yes.” without its question, and acted.',
    });
    expect(runScenario(table, { 'ann-to-cem': 0.1 }).text).toBe(
      'Everybody saw the question before the answer.',
    );
    expect(runScenario(table, { hold: 'causes first' }).text).toBe(
      'Everybody saw the question before the answer.',
    );
    expect(runScenario(table, { 'ann-to-cem': 2.5 }).text).toBe('Cem saw “Yes.” before its question.');
    expect(runScenario({ ...table, stop: { atUs: 4_000_000 } }).text).toBe(
      'Cem sees “Yes.” without its question.',
    );
  });
  it('precedes its answer in every schedule with causal or total order', () => {
    expect(explore(table, 'as it arrives').violated).toContain('no reply comes first');
    expect(explore(table, 'causes first').violated).not.toContain('no reply comes first');
    expect(explore(table, 'by the first').violated).toEqual([]);
  });
});
