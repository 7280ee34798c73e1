import { useEffect } from 'react';
import type { QuestionOf } from '#/course/schema/quiz';
import type { Prediction } from '#/web/figure';
import type { Player } from '#/web/player';
import { useLessonProgress } from '#/web/progress/use-progress';
import { useLesson } from '../LessonContext';
import { usePlayerState } from '../players/use-player';
import { useOptions } from '../questions/choice-lists';

/** Stores how far the learner has followed a player's narration. Returns the prediction that it asks. */
export function useNarration(player: Player): Prediction {
  const { data, slug, dispatch } = useLesson();
  const question = data.prediction as QuestionOf<'predict'>;
  const options = useOptions(question, slug);
  const chosenId = useLessonProgress(slug).prediction?.option ?? null;
  const stop = usePlayerState(player, ({ narrationStop }) => narrationStop);
  const { steps } = data.story;

  useEffect(() => {
    if (stop < 0) return;
    if (steps[stop]?.answers && chosenId !== null)
      dispatch({ type: 'REVEAL' }, (progress) => ({ ...progress, isPredictionRevealed: true }));
    const isLast = stop === steps.length - 1;
    dispatch({ type: isLast ? 'LAST_STORY_STEP' : 'STORY_STEP' }, (progress) => ({
      ...progress,
      storyStepsSeen: Math.max(progress.storyStepsSeen, stop + 1),
      isStoryFinished: progress.isStoryFinished || isLast,
    }));
  }, [stop, chosenId, steps, dispatch]);

  // The first answer counts, even if another tab has stored it.
  const onChoose = (option: string) =>
    dispatch({ type: 'LOCK' }, (progress) => ({
      ...progress,
      prediction: progress.prediction ?? { option },
    }));
  return { options, chosenId, onChoose };
}
