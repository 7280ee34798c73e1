import { useEffect } from 'react';
import type { QuestionOf } from '#/course/grading/answer-key';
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
  const stop = usePlayerState(player, ({ narrationStop }) => player.narrationStops[narrationStop]);
  const stepCount = data.story.steps.length;

  useEffect(() => {
    const isAnswer = stop?.kind === 'answer' || (stop?.kind === 'step' && stop.step.answers);
    if (isAnswer && chosenId !== null)
      dispatch({ type: 'REVEAL' }, (progress) => ({ ...progress, isPredictionRevealed: true }));
    if (stop?.kind !== 'step') return;
    const isLast = stop.index === stepCount - 1;
    dispatch({ type: isLast ? 'LAST_STORY_STEP' : 'STORY_STEP' }, (progress) => ({
      ...progress,
      storyStepsSeen: Math.max(progress.storyStepsSeen, stop.index + 1),
      isStoryFinished: progress.isStoryFinished || isLast,
    }));
  }, [stop, chosenId, stepCount, dispatch]);

  // The first answer counts, even if another tab has stored it.
  const onChoose = (option: string) =>
    dispatch({ type: 'LOCK' }, (progress) => ({
      ...progress,
      prediction: progress.prediction ?? { option },
    }));
  return { question: question.question, reason: question.reason, options, chosenId, onChoose };
}
