/** What the learner has done in the tour. A win in a lesson counts here too. */

import { puzzles } from 'virtual:lesson-puzzle-index';
import { getStepKey, hasWonPlayground } from '#/course/puzzles/playground-keys';
import { getIncidentMark } from '#/web/pages/incidents/incident-answers';
import { getPuzzleMark, type Progress } from '#/web/progress';
import { type Screen, type Stop, stops } from '../../../../lessons/tour';
import { getScreenKey, isWon } from './tour-progress';

/** @throws If no lesson has a puzzle with this id. */
export function getListedPuzzle(id: string) {
  const listed = puzzles.find((puzzle) => puzzle.id === id);
  if (!listed) throw new Error(`lessons/tour.ts names the puzzle '${id}', but no lesson has it.`);
  return listed;
}

type Task = Exclude<Screen, { kind: 'idea' }>;

/** Lists the screens in which the learner does something. */
export const listTasks = ({ screens }: Stop): Task[] => screens.filter((screen) => screen.kind !== 'idea');

/** Unlike a lesson, the tour doesn't tell a win with help from one without. */
export function isTaskDone(progress: Progress, stop: Stop, task: Task): boolean {
  switch (task.kind) {
    case 'puzzle':
      return getPuzzleMark(progress, getListedPuzzle(task.puzzle)) !== 'open';
    case 'incident':
      // A miss has a mark too, before the incident is finished. The win is how 4.0.0 saved its end.
      return (
        progress.incidents[task.id]?.isFinished === true ||
        getIncidentMark(progress, task.id) === 'unaided' ||
        isWon(progress, getScreenKey(task.id))
      );
    case 'playground': {
      const puzzleIds = puzzles.flatMap(({ id, lesson }) => (lesson === stop.lesson ? id : []));
      const wonKeys = Object.keys(progress.puzzles).filter((key) => isWon(progress, key));
      return (
        wonKeys.includes(getStepKey(stop.lesson, task.step)) ||
        hasWonPlayground(stop.lesson, puzzleIds, wonKeys)
      );
    }
    case 'shop':
    case 'bank':
      return isWon(progress, getScreenKey(task.id));
  }
}

/** False if one of its tasks was skipped. */
export const isStopDone = (progress: Progress, stop: Stop): boolean =>
  listTasks(stop).every((task) => isTaskDone(progress, stop, task));

/** True if a stop's end is the tour's: all tasks are done, or it is the last stop and no stop was skipped whole. */
export function endsTour(progress: Progress, ended: Stop): boolean {
  const isTried = (stop: Stop) => listTasks(stop).some((task) => isTaskDone(progress, stop, task));
  return stops.every((stop) => (ended === stops.at(-1) ? isTried(stop) : isStopDone(progress, stop)));
}
