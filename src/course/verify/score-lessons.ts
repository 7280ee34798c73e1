/** Scores every blind strategy over a set of lessons. */

import { loadProtocol } from '#/protocols/load-protocol';
import {
  type BlindResult,
  type BlindScore,
  scoreBlindStrategies,
  summarizeStrategy,
} from '../grading/blind-strategies';
import { getTwinQuestion } from '../grading/choices';
import { listQuestions } from '../list-questions';
import type { LessonData } from '../schema/lesson';
import type { Question, QuestionOf } from '../schema/quiz';
import { collectVariants, getQuestionVariants } from './labeled-variants';
import { ScenarioRunner } from './scenario-runner';
import { scoreTwinStrategy, twinStrategies } from './twin-strategies';
import { pickWorstOutcome } from './worst-outcome';

const isPrediction = (question: Question): question is QuestionOf<'predict'> => question.kind === 'predict';

/**
 * Returns a score for each strategy that applies to a question or twin of these lessons.
 * @throws {SimulationError} If a variant is invalid.
 */
export async function scoreLessons(lessons: readonly LessonData[]): Promise<readonly BlindScore[]> {
  const results = new Map<string, BlindResult[]>();
  function record(strategy: string, result: BlindResult | null): void {
    if (result) results.set(strategy, [...(results.get(strategy) ?? []), result]);
  }
  function recordWorstOutcome(place: string, result: BlindResult | null): void {
    record('worst outcome', result);
    record(`worst outcome of a ${place}`, result);
  }

  const twins: Question[] = [];
  for (const lesson of lessons) {
    const runner = new ScenarioRunner(lesson.scenario, await loadProtocol(lesson.scenario.protocol));
    for (const question of listQuestions(lesson).filter(isPrediction)) {
      recordWorstOutcome('question', pickWorstOutcome(runner, question));
      const twin = getTwinQuestion(question);
      if (!twin) continue;
      twins.push(twin);
      const variants = [...getQuestionVariants(question), ...collectVariants(lesson)].map(
        ({ variant }) => variant,
      );
      recordWorstOutcome('twin', pickWorstOutcome(runner, twin, variants));
      for (const [name, strategy] of Object.entries(twinStrategies))
        record(name, scoreTwinStrategy(runner, question, strategy));
    }
  }
  return [
    ...scoreBlindStrategies([...lessons.flatMap(listQuestions), ...twins]),
    ...[...results].flatMap(([strategy, list]) => summarizeStrategy(strategy, list)),
  ];
}
