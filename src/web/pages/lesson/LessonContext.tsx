/** The state shared by all components of a lesson page. */

import { type ComponentType, createContext, type ReactNode, useContext, useEffect, useState } from 'react';
import { type Actor, createActor } from 'xstate';
import type { LessonData } from '#/course/schema/lesson';
import type { Question } from '#/course/schema/quiz';
import type { ProtocolModule } from '#/engine/contracts';
import { getScene } from '#/engine/scenario/scenes';
import type { Player } from '#/web/player';
import type { LessonProgress } from '#/web/progress/progress';
import { getProgressStore, useLessonProgress, useUnsolvedCount } from '#/web/progress/use-progress';
import { type FlowEvent, getRestoredStates, lessonFlow } from './lesson-flow';
import { createLessonSimulator, type LessonSimulator } from './lesson-simulator';
import { ExclusivePlayback } from './players/exclusive-playback';
import { createPlayer } from './players/use-player';
import { listLessonPuzzles } from './puzzles/list-lesson-puzzles';

export type QuestionComponent = ComponentType<{ question: never }>;

export interface LazyQuestionComponent {
  /** Null until loaded. */
  readonly current: QuestionComponent | null;
  readonly promise: Promise<QuestionComponent>;
  /** Starts loading, unless it already has. Can be called again after a failure. */
  load(): void;
}

export type QuestionComponents = Partial<Readonly<Record<Question['kind'], LazyQuestionComponent>>>;

/** A lesson with everything loaded that its first render needs. See `prepareLesson`. */
export interface PreparedLesson {
  readonly data: LessonData;
  readonly module: ProtocolModule;
  readonly questionComponents: QuestionComponents;
}

export interface Lesson {
  readonly slug: string;
  readonly data: LessonData;
  readonly simulator: LessonSimulator;
  /** The lazily loaded question components that this lesson uses. */
  readonly questionComponents: QuestionComponents;
  /** The intro's player, which the learner controls. */
  readonly introPlayer: Player;
  readonly flow: Actor<typeof lessonFlow>;
  readonly playback: ExclusivePlayback;
  /** Relative URL of the site root, such as `../../`. */
  readonly base: string;
  /** Sends an event to the flow machine, and optionally updates the stored progress. */
  dispatch(event: FlowEvent, update?: (lesson: LessonProgress) => LessonProgress): void;
  updateProgress(update: (lesson: LessonProgress) => LessonProgress): void;
  /** Returns this lesson's current progress, without subscribing to it. */
  getProgress(): LessonProgress;
}

const LessonContext = createContext<Lesson | null>(null);

export function useLesson(): Lesson {
  const lesson = useContext(LessonContext);
  if (!lesson) throw new Error('useLesson must be used inside a LessonProvider.');
  return lesson;
}

export interface LessonProviderProps {
  lesson: PreparedLesson;
  slug: string;
  /** Relative URL of the site root. Defaults to `../../`. */
  base?: string | undefined;
  children: ReactNode;
}

export function LessonProvider({ lesson, slug, base = '../../', children }: LessonProviderProps) {
  const [context] = useState(() => createLesson(lesson, slug, base));
  const progress = useLessonProgress(slug);
  const { flow: actor, data } = context;

  useEffect(() => {
    actor.send({ type: 'RESTORE', states: getRestoredStates(progress, data) });
  }, [actor, data, progress]);

  useEffect(() => {
    let isDone = false;
    // Only once, or a finished page would undo a restart.
    const subscription = actor.subscribe(({ value }) => {
      if (isDone || value !== 'done') return;
      isDone = true;
      context.updateProgress((current) => (current.isDone ? current : { ...current, isDone: true }));
    });
    return () => {
      subscription.unsubscribe();
      context.introPlayer.pause();
    };
  }, [actor, context]);

  // After the subscription, because the last puzzle may have been solved on another page.
  const puzzles = listLessonPuzzles(slug);
  const arePuzzlesSolved = useUnsolvedCount(puzzles) === 0 && puzzles.length > 0;
  useEffect(() => {
    if (arePuzzlesSolved) actor.send({ type: 'SOLVE' });
  }, [actor, arePuzzlesSolved]);

  return <LessonContext value={context}>{children}</LessonContext>;
}

function createLesson(
  { data, module, questionComponents }: PreparedLesson,
  slug: string,
  base: string,
): Lesson {
  const { scenario } = data;
  const actor = createActor(lessonFlow).start();
  const updateProgress: Lesson['updateProgress'] = (update) => getProgressStore().update(slug, update);
  const simulator = createLessonSimulator(scenario, module);
  const introPlayer = createPlayer({
    scenario,
    module,
    story: data.story.steps,
    ...(getScene(scenario, module)?.drawStrip && { variant: { isSteady: true } }),
  });
  return {
    introPlayer,
    slug,
    data,
    simulator,
    questionComponents,
    flow: actor,
    playback: new ExclusivePlayback(),
    base,
    dispatch(event, update) {
      actor.send(event);
      if (update) updateProgress(update);
    },
    updateProgress,
    getProgress: () => getProgressStore().getLesson(slug),
  };
}
