/** Finds the numbers that a learner can copy from a breaking point's question. */

import { createSceneRun, getScene } from '#/engine/presentation/scenes';
import { createSnapshot, getSpec } from '#/engine/results/snapshot';
import { buildConfig } from '#/engine/scenario/build-config';
import { type HistoryEvent, Simulation } from '#/engine/sim';
import type { BreakingPoint } from '../grading/breaking-point';
import type { ScenarioRunner } from './scenario-runner';

const MS_PER_UNIT: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1000,
  second: 1000,
  min: 60_000,
  minute: 60_000,
};
const NUMBER_WORDS = 'zero one two three four five six seven eight nine ten eleven twelve'.split(' ');
const NUMBER = new RegExp(
  `\\b(\\d+(?:,\\d{3})*(?:\\.\\d+)?|${NUMBER_WORDS.join('|')})(?:\\s?(${Object.keys(MS_PER_UNIT).join('|')})s?)?\\b`,
  'gi',
);

/**
 * Lists a text's numbers, in digits or in words, that could be taken for a value of a slider.
 * @param unit The slider's. If it is a unit of time, only durations count: both as they are written, and converted.
 */
export function listNumbers(text: string, unit: string): { text: string; values: number[] }[] {
  const sliderMs = MS_PER_UNIT[unit];
  return [...text.matchAll(NUMBER)].flatMap(([match, number = '', ownUnit = '']) => {
    const wordIndex = NUMBER_WORDS.indexOf(number.toLowerCase());
    const value = wordIndex >= 0 ? wordIndex : Number(number.replaceAll(',', ''));
    if (!sliderMs) return { text: match, values: [value] };
    const ownMs = MS_PER_UNIT[ownUnit];
    return ownMs ? { text: match, values: [value, (value * ownMs) / sliderMs] } : [];
  });
}

/** Lists the scene's texts and the clocks' errors before the slider is moved. A number alone only labels a thing. */
export function listStageTexts(
  { scenario: lessonScenario, module }: ScenarioRunner,
  question: BreakingPoint,
): string[] {
  const scenario = { ...lessonScenario, scene: question.scene ?? lessonScenario.scene };
  const history: HistoryEvent[] = [];
  const config = buildConfig(scenario, module, question.stops[0]?.variant);
  const simulation = new Simulation(config, module.protocol, { trace: null, history });
  while (
    (simulation.nextAt() ?? Number.POSITIVE_INFINITY) <= (scenario.tryStartUs ?? 0) &&
    simulation.next()
  );
  const view = simulation.view();
  const run = { view, history, metrics: null, checkpoint: null };
  const snapshot = createSnapshot(scenario, module, getSpec(scenario, module), run, false);
  const scene = getScene(scenario, module);
  const sceneRun = createSceneRun(
    scenario,
    scene,
    'wide',
    {
      view,
      history: snapshot,
      now: view.at,
      hasEnded: false,
      params: view.params,
      getName: snapshot.getName,
      mark: (_, otherwise) => otherwise,
    },
    () => [],
  );
  return [
    ...scene.draw(sceneRun).flatMap((mark) => ('text' in mark && mark.text ? mark.text : [])),
    ...view.nodes.flatMap(({ offsetUs }) => (offsetUs === 0 ? [] : `${Math.abs(offsetUs) / 1000} ms`)),
  ].filter((text) => !/^#?\d+$/.test(text));
}
