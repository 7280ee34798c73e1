/** Scores the blind strategies that answer a twin from what its original has just shown. */

import type { Variant } from '#/engine/scenario/schema/scenario';
import { canonicalJson } from '#/engine/sim';
import { type BlindResult, getMean } from '../grading/blind-strategies';
import type { PredictedOutcome, QuestionOf } from '../schema/quiz';
import { getQuestionVariants } from './labeled-variants';
import type { ScenarioRunner } from './scenario-runner';

/** What a learner who has missed the original knows about one of the twin's options. */
interface Clues {
  readonly wasChosen: boolean;
  readonly wasRevealed: boolean;
  /** True if the miss offered "You’d be right if…". */
  readonly hadButton: boolean;
}

/** Returns true for the options to guess among. If there is none, the guess is among all. */
type TwinStrategy = (clues: Clues) => boolean;

export const twinStrategies = {
  'repeat your wrong answer': ({ wasChosen }) => wasChosen,
  'watch for the button': ({ wasChosen, wasRevealed, hadButton }) =>
    hadButton ? !wasChosen && !wasRevealed : wasChosen,
  'repeat the revealed answer': ({ wasRevealed }) => wasRevealed,
  'avoid the revealed answer': ({ wasRevealed }) => !wasRevealed,
} satisfies Record<string, TwinStrategy>;

/** Two options are the same answer if they read the same, have the same checks, or are right in the same runs. */
function isSameAnswer(
  runner: ScenarioRunner,
  variants: readonly Variant[],
  left: PredictedOutcome,
  right: PredictedOutcome,
): boolean {
  if (left.text === right.text || canonicalJson(left.checks) === canonicalJson(right.checks)) return true;
  const isRight = ({ checks }: PredictedOutcome, variant: Variant) => runner.isKnownToPass(checks, variant);
  return (
    variants.some((variant) => isRight(left, variant)) &&
    variants.every((variant) => isRight(left, variant) === isRight(right, variant))
  );
}

/** Takes each wrong answer to the original as equally likely. Returns null if the question has no twin. */
export function scoreTwinStrategy(
  runner: ScenarioRunner,
  question: QuestionOf<'predict'>,
  strategy: TwinStrategy,
): BlindResult | null {
  const { twin, options } = question;
  const revealed = options.find(({ counterfactual }) => !counterfactual);
  if (!twin || !revealed) return null;
  const variants = getQuestionVariants(question).map(({ variant }) => variant);
  const chance = 1 / twin.options.length;
  const scores = options.flatMap((chosen) => {
    if (!chosen.counterfactual) return [];
    const hadButton = 'variant' in chosen.counterfactual;
    const picks = twin.options.filter((option) =>
      strategy({
        wasChosen: isSameAnswer(runner, variants, option, chosen),
        wasRevealed: isSameAnswer(runner, variants, option, revealed),
        hadButton,
      }),
    );
    return picks.length === 0 ? chance : getMean(picks.map(({ id }) => Number(id === twin.key)));
  });
  return { id: question.id, score: getMean(scores), chance };
}
