import { useEffect, useState } from 'react';
import { getChoices } from '#/course/grading/choices';
import type { Prediction } from '#/web/figure';
import type { Player } from '#/web/player';
import { useLessonProgress } from '#/web/progress/use-progress';
import { shuffle, useShuffleSeed } from '#/web/question/shuffle';
import { useLesson, useStory } from '../LessonContext';
import { usePlayerState } from '../players/use-player';

/** Stores how far the learner has followed a player's narration. Returns the prediction that it asks. */
export function useNarration(player: Player): Prediction {
  const { slug, updateProgress } = useLesson();
  const { prediction: question, steps } = useStory();
  const choices = getChoices(question);
  const seed = useShuffleSeed();
  const options = shuffle(
    choices.options,
    ({ id }) => `${slug}/${question.id}/${id}`,
    choices.isScale ? null : seed,
  );
  // Each visit asks again, so that the feedback is never about an answer that the learner has forgotten.
  const [chosenId, setChosenId] = useState<string | null>(null);
  const hasPredicted = useLessonProgress(slug).prediction !== null;
  const stop = usePlayerState(player, ({ narrationStop }) => narrationStop);

  useEffect(() => {
    if (stop < 0) return;
    if (steps[stop]?.answers && hasPredicted)
      updateProgress((progress) => ({ ...progress, isPredictionRevealed: true }));
    const isLast = stop === steps.length - 1;
    updateProgress((progress) => ({
      ...progress,
      storyStepsSeen: Math.max(progress.storyStepsSeen, stop + 1),
      isStoryFinished: progress.isStoryFinished || isLast,
    }));
  }, [stop, hasPredicted, steps, updateProgress]);

  function onChoose(option: string): void {
    setChosenId(option);
    // The first answer counts, even if another tab has stored it.
    updateProgress((progress) => ({
      ...progress,
      prediction: progress.prediction ?? { option },
    }));
  }
  return { options, chosenId, onChoose };
}
