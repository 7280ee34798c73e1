import { describe, expect, it } from 'vitest';
import { exploreScenario } from '#/engine/analysis/explore';
import { getResult } from '#/engine/results/result';
import { runToEnd } from '#/engine/runs/finished-run';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { loadProtocol } from '../load-protocol';
import { loadScenario } from '../scenarios.fixture';
import { getNodePosts } from './posts';

const module = await loadProtocol('ordered-broadcast');
const [quizScenario, tableScenario] = [await loadScenario('sequential'), await loadScenario('causal')];

const runScenario = (scenario: Scenario, knobs: Variant['knobs'] = {}, variant: Variant = {}) => {
  const run = runToEnd(scenario, module, { ...variant, knobs });
  const screens = run.view.nodes
    .map(
      (node) =>
        `${node.id}: ${getNodePosts(node)
          .map(({ text }) => text)
          .join(', ')}`,
    )
    .join('; ');
  return { screens, text: getResult(scenario, module, { ...run, metrics: null })?.text };
};
const explore = (scenario: Scenario, order: string) => {
  const bounds = scenario.explore as NonNullable<Scenario['explore']>;
  const result = exploreScenario(
    { ...scenario, explore: { ...bounds, params: { ...bounds.params, order } } },
    module,
    {
      properties: [scenario === quizScenario ? 'all screens show one order' : 'no reply comes first'],
    },
  );
  return { complete: result.complete, violated: Object.keys(result.violations).sort() };
};

it('keeps result sentences complete and within 60 characters throughout a run', () => {
  const sentences = [quizScenario, tableScenario].flatMap((scenario) =>
    Array.from({ length: 100 }, (_, i) => {
      const stop = {
        atUs: Math.round((scenario.stop.atUs * (i + 1)) / (scenario === quizScenario ? 1000 : 100)),
      };
      return runScenario({ ...scenario, stop }).text ?? '';
    }),
  );
  expect(sentences.filter((sentence) => sentence.length > 60 || /[{}]|undefined|NaN/.test(sentence))).toEqual(
    [],
  );
});

describe('sequential scenario: two concurrent posts', () => {
  it('shows a different first post on each screen, unless there is a sequencer', () => {
    expect(runScenario(quizScenario)).toEqual({
      screens: 'Oslo: Ann, Ben; Lisbon: Ben, Ann',
      text: 'Oslo saw Ann first, Lisbon saw Ben first.',
    });
    expect(runScenario(quizScenario, { order: 'last is sequencer' })).toEqual({
      screens: 'Oslo: Ben, Ann; Lisbon: Ben, Ann',
      text: 'Both screens show Ben first. Ann waited 60 ms.',
    });
    expect(runScenario(quizScenario, { order: 'first is sequencer' }).text).toBe(
      'Both screens show Ann first. Ben waited 60 ms.',
    );
    expect(runScenario(quizScenario, { gap: 40 }).text).toBe('Both screens show Ann first.');
  });
  it('has a total order in every schedule only with a sequencer', () => {
    const totalOrder = 'all screens show one order';
    expect(explore(quizScenario, 'arrival')).toEqual({ complete: true, violated: [totalOrder] });
    expect(explore(quizScenario, 'causal')).toEqual({ complete: true, violated: [totalOrder] });
    expect(explore(quizScenario, 'first is sequencer')).toEqual({ complete: true, violated: [] });
    expect(explore(quizScenario, 'last is sequencer')).toEqual({ complete: true, violated: [] });
  });
});

describe('causal scenario: a question is delayed', () => {
  it('delivers the answer before the question, unless delivery is causal', () => {
    expect(runScenario(tableScenario)).toEqual({
      screens:
        'Ann: Delete it?, Still used?, Yes., Deleted.; Bob: Delete it?, Still used?, Yes., Deleted.; Cem: Delete it?, Yes., Deleted., Still used?',
      text: 'Cem saw only “Yes.” and deleted a table in use.',
    });
    expect(runScenario(tableScenario, { 'ann-to-cem': 1 }).text).toBe(
      'No answer came before its question. The table is safe.',
    );
    expect(runScenario(tableScenario, { hold: 'causal' }).text).toBe(
      'No answer came before its question. The table is safe.',
    );
    expect(runScenario(tableScenario, { 'ann-to-cem': 3.5 }).text).toBe(
      'Cem saw “Yes.” first. The question came just in time.',
    );
    expect(runScenario({ ...tableScenario, stop: { atUs: 5_000_000 } }).text).toBe(
      'Cem’s screen showed “Yes.” without “Still used?”.',
    );
  });
  it('delivers the question first in every schedule with causal or total order', () => {
    expect(explore(tableScenario, 'arrival').violated).toContain('no reply comes first');
    expect(explore(tableScenario, 'causal').violated).not.toContain('no reply comes first');
    expect(explore(tableScenario, 'first is sequencer').violated).toEqual([]);
  });
});
