/** The state shared by all components of a lesson page. */

import {
  createContext,
  createRef,
  type ReactNode,
  type RefObject,
  useContext,
  useEffect,
  useState,
} from 'react';
import type { LessonData } from '#/course/schema/lesson';
import type { ProtocolModule } from '#/engine/contracts';
import { getScene } from '#/engine/presentation/scenes';
import type { Player } from '#/web/player';
import { getRemainingActivities, type LessonProgress } from '#/web/progress/progress';
import { getProgressStore, useLessonProgress } from '#/web/progress/use-progress';
import { ExclusivePlayback } from './players/exclusive-playback';
import { createPlayer } from './players/use-player';
import { isLeftToDo, useQuizSteps } from './quiz/use-quiz-steps';
import { TaskRunner } from './tasks/task-runner';

/** A lesson with everything loaded that its first render needs. See `prepareLesson`. */
export interface PreparedLesson {
  readonly data: LessonData;
  readonly module: ProtocolModule;
}

export interface Lesson extends PreparedLesson {
  readonly slug: string;
  /** The intro's player, which the learner controls. */
  readonly introPlayer: Player;
  readonly taskRunner: TaskRunner;
  /** Lets the recap open a step of the quiz. */
  readonly quizRef: RefObject<{ goTo(index: number): void } | null>;
  readonly playback: ExclusivePlayback;
  /** Relative URL of the site root, such as `../../`. */
  readonly base: string;
  updateProgress(update: (lesson: LessonProgress) => LessonProgress): void;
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
  const isQuizFinished = !useQuizSteps(slug, lesson.data.quiz).some(isLeftToDo);
  const hasJustFinished = !progress.isDone && getRemainingActivities(progress, isQuizFinished).length === 0;

  useEffect(() => {
    if (hasJustFinished) context.updateProgress((current) => ({ ...current, isDone: true }));
  }, [context, hasJustFinished]);
  useEffect(() => () => context.introPlayer.pause(), [context]);

  return <LessonContext value={context}>{children}</LessonContext>;
}

function createLesson({ data, module }: PreparedLesson, slug: string, base: string): Lesson {
  const { scenario } = data;
  const updateProgress: Lesson['updateProgress'] = (update) => getProgressStore().update(slug, update);
  const introPlayer = createPlayer({
    scenario,
    module,
    story: data.story.steps,
    ...(getScene(scenario, module)?.drawStrip && { variant: { isSteady: true } }),
  });
  return {
    introPlayer,
    taskRunner: new TaskRunner(introPlayer, data.tasks),
    slug,
    data,
    module,
    quizRef: createRef(),
    playback: new ExclusivePlayback(),
    base,
    updateProgress,
  };
}
