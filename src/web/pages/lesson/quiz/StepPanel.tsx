/** The panel of a puzzle or question, connected to the learner's progress. Loaded lazily. */

import type { ReactNode } from 'react';
import { getQuestionState } from '#/course/grading/question-state';
import { getHeadingId } from '#/course/heading-id';
import type { LoadedPuzzle } from '#/course/puzzles/solution';
import type { Question } from '#/course/schema/quiz';
import { SavedPuzzle } from '#/web/pages/puzzles/SavedPuzzle';
import { getQuestionProgress, saveResponses } from '#/web/progress/question-progress';
import { formatLocalDate } from '#/web/progress/timestamps';
import { useLessonProgress } from '#/web/progress/use-progress';
import { QuestionPanel } from '#/web/question';
import { useLesson } from '../LessonContext';
import type { QuizStep } from './use-quiz-steps';

interface StepPanelProps {
  step: QuizStep;
  puzzles: readonly LoadedPuzzle[];
  next: ReactNode;
  onPendingChange: (isResultPending: boolean) => void;
}

export function StepPanel({ step, puzzles, next, onPendingChange }: StepPanelProps) {
  const { slug, data, module, updateProgress } = useLesson();
  const progress = useLessonProgress(slug);
  const loaded = step.kind === 'puzzle' && puzzles.find(({ puzzle }) => puzzle.id === step.id);
  if (loaded) return <SavedPuzzle loaded={loaded} next={next} onPendingChange={onPendingChange} />;
  const question = data.quiz.find(({ id }) => id === step.id) as Question;
  return (
    <QuestionPanel
      question={question}
      lesson={{ slug, scenario: data.scenario, module }}
      saved={getQuestionProgress(progress, question.id)}
      onChange={(saved) =>
        updateProgress((lesson) =>
          saveResponses(
            lesson,
            question.id,
            saved,
            getQuestionState(question, saved.responses),
            formatLocalDate(Date.now()),
          ),
        )
      }
      onPendingChange={onPendingChange}
      sectionUrl={`#${getHeadingId(question.section)}`}
      next={next}
    />
  );
}
