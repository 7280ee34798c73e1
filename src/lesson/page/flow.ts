/**
 * The state machine of a lesson. Its five parts are parallel regions because they can be completed in any
 * order.
 */

import { setup } from 'xstate';
import type { LessonData } from '#/course/schema/lesson';
import type { LessonProgress } from '../progress/progress';

/** How far each part got on an earlier visit. */
export interface RestoredStates {
  readonly intro?: 'touched';
  readonly prediction?: 'locked' | 'revealed';
  readonly story?: 'started' | 'finished';
  readonly challenge?: 'started' | 'solved';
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
  | { type: 'RESOLVE_CELL' }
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
    wasChallengeStarted: ({ event }) => getRestored(event).challenge === 'started',
    wasChallengeSolved: ({ event }) => getRestored(event).challenge === 'solved',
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
        challenge: {
          initial: 'untouched',
          states: {
            untouched: {
              on: {
                RESOLVE_CELL: 'started',
                SOLVE: 'solved',
                RESTORE: [
                  { guard: 'wasChallengeSolved', target: 'solved' },
                  { guard: 'wasChallengeStarted', target: 'started' },
                ],
              },
            },
            started: { on: { SOLVE: 'solved', RESTORE: { guard: 'wasChallengeSolved', target: 'solved' } } },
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
    /** Every part is finished, but can still be repeated. */
    done: {},
  },
});

export type LessonPart = 'intro' | 'prediction' | 'story' | 'challenge' | 'quiz';

const finalStates: readonly (readonly [LessonPart, string])[] = [
  ['intro', 'touched'],
  ['prediction', 'revealed'],
  ['story', 'finished'],
  ['challenge', 'solved'],
  ['quiz', 'answered'],
];

type InProgressValue = { readonly inProgress: Readonly<Record<LessonPart, string>> };

/** Returns the state of one part, which is its final state once the lesson is done. */
export function getPartState(value: unknown, part: LessonPart): string {
  if (value === 'done') return finalStates.find(([name]) => name === part)?.[1] ?? '';
  return (value as InProgressValue).inProgress[part];
}

/** Returns the unfinished parts in their suggested order. */
export function getUnfinishedParts(value: unknown): readonly LessonPart[] {
  return finalStates
    .filter(([part, finalState]) => getPartState(value, part) !== finalState)
    .map(([part]) => part);
}

/** Derives the state of each part from stored progress. */
export function getRestoredStates(progress: LessonProgress, data: LessonData): RestoredStates {
  const states: { -readonly [Part in keyof RestoredStates]: RestoredStates[Part] } = {};
  if (progress.touched) states.intro = 'touched';
  if (progress.bet) states.prediction = progress.reconciled ? 'revealed' : 'locked';
  if (progress.told) states.story = 'finished';
  else if (progress.beats > 0) states.story = 'started';
  if (progress.puzzle.met) states.challenge = 'solved';
  else if (Object.keys(progress.puzzle.cells).length > 0) states.challenge = 'started';
  const answeredCount = data.quiz.filter(({ id }) => progress.answers[id]?.length).length;
  if (answeredCount > 0) states.quiz = answeredCount === data.quiz.length ? 'answered' : 'started';
  return states;
}
