/** What only a lesson that opens with a story has, in place of puzzles in its article. */

import type { LessonData, Story } from '#/course/schema/lesson';
import type { QuestionOf } from '#/course/schema/quiz';
import type { ProtocolModule } from '#/engine/contracts';
import { getScene } from '#/engine/presentation/scenes';
import type { Player } from '#/web/player';
import { createPlayer } from './players/use-player';
import { TaskRunner } from './tasks/task-runner';

export interface LessonStory {
  readonly steps: Story['steps'];
  readonly prediction: QuestionOf<'predict'>;
  /** The intro's player, which the learner controls. */
  readonly introPlayer: Player;
  readonly taskRunner: TaskRunner;
}

/** Returns null if the lesson has no story. */
export function createLessonStory(
  { scenario, story, prediction, tasks }: LessonData,
  module: ProtocolModule,
): LessonStory | null {
  if (!story || !tasks || prediction?.kind !== 'predict') return null;
  const introPlayer = createPlayer({
    scenario,
    module,
    story: story.steps,
    ...(getScene(scenario, module)?.drawStrip && { variant: { isSteady: true } }),
  });
  return { steps: story.steps, prediction, introPlayer, taskRunner: new TaskRunner(introPlayer, tasks) };
}
