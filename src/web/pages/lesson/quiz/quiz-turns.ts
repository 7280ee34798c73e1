/** How a quiz asks a question: once, and after each miss again, until the answer is right. */

import { getTwinQuestion } from '#/course/grading/choices';
import { getQuestionState } from '#/course/grading/question-state';
import type { Question } from '#/course/schema/quiz';
import { getOwn, type LessonProgress, type QuestionProgress } from '#/web/progress/progress';
import { getQuestionProgress, saveRetry } from '#/web/progress/question-progress';

/** One asking of a question in the present pass through the quiz. */
export interface Turn {
  readonly question: Question;
  /** The question or its twin. The responses are saved under its id, which in a retry ends in `-retry-<round>`. */
  readonly asked: Question;
  /** 0 for the first turn, which is the only one that counts for scores and reviews. */
  readonly round: number;
  /** Of the prompt that was answered last, which may be the twin's. */
  readonly lastPromptId: string | undefined;
  readonly hints: number;
  /** Null until the turn is answered. */
  readonly isCorrect: boolean | null;
}

const getRetryId = (id: string, round: number) => `${id}-retry-${round}`;

const findTwin = (question: Question) => (question.kind === 'predict' ? getTwinQuestion(question) : null);

/** A second pass through a quiz asks a question's twin in its place, if the first pass didn't show that twin. */
function getFirstAsked({ questions, firstAnswers, credits }: LessonProgress, question: Question): Question {
  const twin = findTwin(question);
  if (!twin || getOwn(questions, question.id)) return question;
  const isTwinUnseen = getOwn(firstAnswers, question.id)?.isCorrect && !getOwn(credits, twin.id);
  return isTwinUnseen || getOwn(questions, twin.id) ? twin : question;
}

/** A retry asks the case whose answer wasn't shown last, and has no second try. */
function getRetry(progress: LessonProgress, { question, round, lastPromptId }: Turn): Question {
  const toRetry = (version: Question): Question => ({
    ...version,
    id: getRetryId(version.id, round + 1),
    ...(version.kind === 'predict' && { twin: undefined }),
  });
  const original = toRetry(question);
  const twin = findTwin(question);
  if (!twin) return original;
  const twinRetry = toRetry(twin);
  // Another tab or a review may have answered either.
  const [saved] = [original, twinRetry]
    .filter(({ id }) => getOwn(progress.questions, id))
    .sort(
      (a, b) =>
        Number(getQuestionProgress(progress, b.id).isFinished) -
        Number(getQuestionProgress(progress, a.id).isFinished),
    );
  return saved ?? (lastPromptId?.startsWith(twin.id) ? original : twinRetry);
}

/** Returns a question's first turn, and one more for each miss. So the last one is right, or not answered yet. */
function listTurns(progress: LessonProgress, question: Question): readonly [Turn, ...Turn[]] {
  function createTurn(asked: Question, round: number): Turn {
    const { responses, hints } = getQuestionProgress(progress, asked.id);
    const state = getQuestionState(asked, responses);
    const isCorrect = state.isAnswered ? state.isFirstAttemptCorrect : null;
    return { question, asked, round, lastPromptId: state.attempts.at(-1)?.prompt.id, hints, isCorrect };
  }
  let turn = createTurn(getFirstAsked(progress, question), 0);
  const turns: [Turn, ...Turn[]] = [turn];
  while (turn.isCorrect === false) {
    turn = createTurn(getRetry(progress, turn), turn.round + 1);
    turns.push(turn);
  }
  return turns;
}

/** Where a question stands in the present pass. */
export interface QuestionStanding {
  readonly first: Turn;
  /** The last turn that was answered, or else the first. */
  readonly latest: Turn;
  /** The turn that is still to answer, if any. */
  readonly open: Turn | undefined;
  readonly turns: readonly Turn[];
}

export function getStanding(progress: LessonProgress, question: Question): QuestionStanding {
  const turns = listTurns(progress, question);
  return {
    first: turns[0],
    latest: turns.findLast(({ isCorrect }) => isCorrect !== null) ?? turns[0],
    open: turns.find(({ isCorrect }) => isCorrect === null),
    turns,
  };
}

/**
 * Counts a right answer from outside the lesson as the retry that its quiz is waiting for, if there is one.
 * @param askedId The id of the question, or of its twin.
 */
export function settleRetry(
  progress: LessonProgress,
  question: Question,
  askedId: string,
  saved: Omit<QuestionProgress, 'isFinished'>,
): LessonProgress {
  const { open } = getStanding(progress, question);
  if (!open || open.round === 0) return progress;
  return saveRetry(progress, getRetryId(askedId, open.round), { ...saved, isFinished: true });
}
