import { useEffect } from 'react';
import { getChoices } from '#/course/grading/choices';
import type { QuestionOf } from '#/course/schema/quiz';
import type { Prediction } from '#/web/figure';
import type { Player } from '#/web/player';
import { useLessonProgress } from '#/web/progress/use-progress';
import { shuffle, useShuffleSeed } from '#/web/question/shuffle';
import { useLesson } from '../LessonContext';
import { usePlayerState } from '../players/use-player';

/** Stores how far the learner has followed a player's narration. Returns the prediction that it asks. */
export function useNarration(player: Player): Prediction {
  const { data, slug, updateProgress } = useLesson();
  const question = data.prediction as QuestionOf<'predict'>;
  const choices = getChoices(question);
  const seed = useShuffleSeed();
  const options = shuffle(
    choices.options,
    ({ id }) => `${slug}/${question.id}/${id}`,
    choices.isScale ? null : seed,
  );
  const chosenId = useLessonProgress(slug).prediction?.option ?? null;
  const stop = usePlayerState(player, ({ narrationStop }) => narrationStop);
  const { steps } = data.story;

  useEffect(() => {
    if (stop < 0) return;
    if (steps[stop]?.answers && chosenId !== null)
      updateProgress((progress) => ({ ...progress, isPredictionRevealed: true }));
    const isLast = stop === steps.length - 1;
    updateProgress((progress) => ({
      ...progress,
      storyStepsSeen: Math.max(progress.storyStepsSeen, stop + 1),
      isStoryFinished: progress.isStoryFinished || isLast,
    }));
  }, [stop, chosenId, steps, updateProgress]);

  // The first answer counts, even if another tab has stored it.
  const onChoose = (option: string) =>
    updateProgress((progress) => ({
      ...progress,
      prediction: progress.prediction ?? { option },
    }));
  return { options, chosenId, onChoose };
}
