/**
 * The state machine of a lesson. Its five activities (intro, prediction, story, puzzles and quiz) are
 * parallel regions, because they can be completed in any order.
 */

import { setup } from 'xstate';
import type { LessonData } from '#/course/schema/lesson';
import type { LessonProgress } from '#/web/progress/progress';

/** The state that each activity reached on an earlier visit. */
export interface RestoredStates {
  readonly intro?: 'touched';
  readonly prediction?: 'locked' | 'revealed';
  readonly story?: 'started' | 'finished';
  readonly puzzles?: 'solved';
  readonly quiz?: 'started' | 'answered';
}

export type FlowEvent =
  /** The first interaction with the figure. */
  | { type: 'TOUCH' }
  | { type: 'LOCK' }
  /** The prediction has been compared with the run. */
  | { type: 'REVEAL' }
  | { type: 'STORY_STEP' }
  | { type: 'LAST_STORY_STEP' }
  | { type: 'SOLVE' }
  | { type: 'ANSWER' }
  | { type: 'LAST_ANSWER' }
  | { type: 'RESTORE'; states: RestoredStates };

const getRestored = (event: FlowEvent): RestoredStates => (event.type === 'RESTORE' ? event.states : {});

export const lessonFlow = setup({
  types: { events: {} as FlowEvent },
  guards: {
    wasIntroTouched: ({ event }) => getRestored(event).intro === 'touched',
    wasPredictionLocked: ({ event }) => getRestored(event).prediction === 'locked',
    wasPredictionRevealed: ({ event }) => getRestored(event).prediction === 'revealed',
    wasStoryStarted: ({ event }) => getRestored(event).story === 'started',
    wasStoryFinished: ({ event }) => getRestored(event).story === 'finished',
    werePuzzlesSolved: ({ event }) => getRestored(event).puzzles === 'solved',
    wasQuizStarted: ({ event }) => getRestored(event).quiz === 'started',
    wasQuizAnswered: ({ event }) => getRestored(event).quiz === 'answered',
  },
}).createMachine({
  id: 'lesson',
  initial: 'inProgress',
  states: {
    inProgress: {
      type: 'parallel',
      onDone: 'done',
      states: {
        intro: {
          initial: 'untouched',
          states: {
            untouched: { on: { TOUCH: 'touched', RESTORE: { guard: 'wasIntroTouched', target: 'touched' } } },
            touched: { type: 'final' },
          },
        },
        prediction: {
          initial: 'open',
          states: {
            open: {
              on: {
                LOCK: 'locked',
                RESTORE: [
                  { guard: 'wasPredictionRevealed', target: 'revealed' },
                  { guard: 'wasPredictionLocked', target: 'locked' },
                ],
              },
            },
            locked: {
              on: { REVEAL: 'revealed', RESTORE: { guard: 'wasPredictionRevealed', target: 'revealed' } },
            },
            revealed: { type: 'final' },
          },
        },
        story: {
          initial: 'notStarted',
          states: {
            notStarted: {
              on: {
                STORY_STEP: 'started',
                LAST_STORY_STEP: 'finished',
                RESTORE: [
                  { guard: 'wasStoryFinished', target: 'finished' },
                  { guard: 'wasStoryStarted', target: 'started' },
                ],
              },
            },
            started: {
              on: { LAST_STORY_STEP: 'finished', RESTORE: { guard: 'wasStoryFinished', target: 'finished' } },
            },
            finished: { type: 'final' },
          },
        },
        puzzles: {
          initial: 'unsolved',
          states: {
            unsolved: { on: { SOLVE: 'solved', RESTORE: { guard: 'werePuzzlesSolved', target: 'solved' } } },
            solved: { type: 'final' },
          },
        },
        quiz: {
          initial: 'notStarted',
          states: {
            notStarted: {
              on: {
                ANSWER: 'started',
                LAST_ANSWER: 'answered',
                RESTORE: [
                  { guard: 'wasQuizAnswered', target: 'answered' },
                  { guard: 'wasQuizStarted', target: 'started' },
                ],
              },
            },
            started: {
              on: { LAST_ANSWER: 'answered', RESTORE: { guard: 'wasQuizAnswered', target: 'answered' } },
            },
            answered: { type: 'final' },
          },
        },
      },
    },
    /** Every activity is finished, but can still be repeated. */
    done: {},
  },
});

/** Derives the state of each activity from stored progress. */
export function getRestoredStates(progress: LessonProgress, data: LessonData): RestoredStates {
  const states: { -readonly [Activity in keyof RestoredStates]: RestoredStates[Activity] } = {};
  if (progress.isIntroTouched) states.intro = 'touched';
  if (progress.prediction) states.prediction = progress.isPredictionRevealed ? 'revealed' : 'locked';
  if (progress.isStoryFinished) states.story = 'finished';
  else if (progress.storyStepsSeen > 0) states.story = 'started';
  if (progress.challenge.isSolved) states.puzzles = 'solved';
  const answeredCount = data.quiz.filter(({ id }) => progress.answers[id]?.length).length;
  if (answeredCount > 0) states.quiz = answeredCount === data.quiz.length ? 'answered' : 'started';
  return states;
}
