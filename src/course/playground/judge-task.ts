/** Says how far a session has come with a task, and plays a step's solution. */

import { range } from 'd3-array';
import type { KeptOutcome } from '#/engine/running/endless-run';
import type { Session } from '#/engine/running/session';
import {
  listChanges,
  listTasks,
  type Need,
  type Playground,
  type Step,
  startSession,
  type Task,
} from './playground';

/** A task's further needs begin at most this many gaps after its first. */
const MAX_GAPS_APART = 2;
/** How many gaps a learner is expected to wait for after a solution, and how often to try it. */
export const PATIENCE_GAPS = 14;
const MAX_TRIES = 3;
/** Starting moments aren't a whole number of gaps apart. */
export const GAPS_BETWEEN_STARTS = 0.58;

export interface TaskResult {
  /** The outcomes that meet the first need, with the others. They are in that need's row. */
  readonly matches: readonly KeptOutcome[];
  readonly isDone: boolean;
  readonly isInRange: boolean;
  /** The text of the first miss that has occurred. */
  readonly miss: string | undefined;
}

/**
 * Only requests that began after a slider last moved count. So the sliders show the values that caused an outcome,
 * and the move itself can't have caused it. Only a solution that waits before it moves a slider is about such a move.
 * @param playground Narrowed to the task's step.
 * @param fromUs When the task began. Outcomes that were decided earlier don't count.
 */
export function judgeTask({ rows }: Playground, task: Task, session: Session, fromUs: number): TaskResult {
  const firstWait = task.solution.findIndex((item) => typeof item === 'number');
  const isAboutMove =
    firstWait >= 0 && listChanges(task.solution.slice(firstWait)).some(({ type }) => type === 'set');
  const startsFromUs = isAboutMove ? fromUs : session.slidAtUs;
  // An explanation can also draw an earlier request's messages.
  const isSettled = ({ startUs, explain }: KeptOutcome) =>
    isAboutMove ||
    startUs >= startsFromUs + MAX_GAPS_APART * session.system.gapUs ||
    explain().entries.every(({ at }) => at >= startsFromUs);
  const listMatches = ({ row, tag, node }: Need) =>
    (session.runs[rows.findIndex(({ id }) => id === row)]?.outcomes ?? []).filter(
      (outcome) =>
        outcome.startUs >= startsFromUs &&
        outcome.moment.view.at >= fromUs &&
        outcome.node === (node ?? outcome.node) &&
        outcome.listTags().includes(tag),
    );
  const { slider = '', min = -Infinity, max = Infinity } = task.range ?? {};
  const value = session.settings.values[slider] ?? 0;
  const isInRange = min <= value && value <= max;
  const [first, ...others] = task.needs;
  const maxApartUs = MAX_GAPS_APART * session.system.gapUs;
  const matches = (isInRange ? listMatches(first).filter(isSettled) : []).filter(({ id, startUs }) =>
    others.every((need) =>
      listMatches(need).some((other) =>
        need.isSameRequest
          ? other.id === id
          : other.startUs >= startUs && other.startUs <= startUs + maxApartUs,
      ),
    ),
  );
  const miss = task.misses?.find((need) =>
    listMatches(need).some(({ startUs }) => startUs >= session.changedAtUs),
  );
  return { matches, isDone: matches.length >= (task.count ?? 1), isInRange, miss: miss?.text };
}

/** Waits for up to some gaps. Returns the outcome that completed the task meanwhile, if one did. */
export function waitForTask(
  playground: Playground,
  task: Task,
  session: Session,
  gaps: number,
  fromUs: number,
): KeptOutcome | undefined {
  for (const _ of range(gaps)) {
    session.advance(session.nowUs + playground.system.gapUs);
    const { isDone, matches } = judgeTask(playground, task, session, fromUs);
    if (isDone) return matches.at(-1);
  }
  return undefined;
}

function solveTask(playground: Playground, task: Task, session: Session): boolean {
  const fromUs = session.nowUs;
  for (const item of range(MAX_TRIES).flatMap(() => [...task.solution, PATIENCE_GAPS])) {
    if (typeof item !== 'number') session.apply(item);
    else if (waitForTask(playground, task, session, item, fromUs)) return true;
  }
  return false;
}

/**
 * Follows a step's solutions. Returns the session once the step is done, or else null.
 * @param start Selects the starting moment.
 */
export function solveStep(playground: Playground, step: Step, start = 0, seed?: number): Session | null {
  const session = startSession(playground, seed);
  session.advance(session.nowUs + Math.round(start * GAPS_BETWEEN_STARTS * playground.system.gapUs));
  return listTasks(step).every((task) => solveTask(playground, task, session)) ? session : null;
}
