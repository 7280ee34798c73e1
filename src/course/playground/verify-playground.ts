/** Proves a playground's goals and rows by playing it. */

import { range } from 'd3-array';
import type { Session } from '#/engine/running/session';
import { findWin } from './find-win';
import { type Goal, type Playground, startSession } from './playground';
import { readMeter } from './read-meter';
import { isOnSlider } from './settings-link';

/** A solution is tried from this many moments, which are not a whole number of gaps apart. */
const START_COUNT = 12;
const GAPS_BETWEEN_STARTS = 0.58;
/** How many gaps a learner is expected to wait for after a solution, and how often to try it. */
const PATIENCE_GAPS = 14;
const MAX_TRIES = 3;
const IDLE_GAPS = 200;

/** Waits for some gaps, and returns whether the goal was met meanwhile. */
function wait(playground: Playground, goal: Goal, session: Session, gaps: number, fromUs: number): boolean {
  return range(gaps).some(() => {
    session.advance(session.nowUs + playground.system.gapUs);
    return findWin(playground, goal, session, fromUs) !== undefined;
  });
}

/** Follows a goal's solution from one of the starting moments. Returns the session once the goal is met, or else null. */
export function solveGoal(playground: Playground, goal: Goal, start = 0): Session | null {
  const session = startSession(playground);
  session.advance(session.nowUs + Math.round(start * GAPS_BETWEEN_STARTS * playground.system.gapUs));
  const fromUs = session.nowUs;
  const steps = range(MAX_TRIES).flatMap(() => [...goal.solution, PATIENCE_GAPS]);
  for (const step of steps) {
    if (typeof step !== 'number') session.apply(step);
    else if (wait(playground, goal, session, step, fromUs)) return session;
  }
  return null;
}

function checkData({ system, rows, sliders, meters, goals }: Playground): string[] {
  const sets = goals.flatMap(({ solution }) =>
    solution.flatMap((step) => (typeof step !== 'number' && step.type === 'set' ? step : [])),
  );
  const problems = {
    'Give it two to four rows.': rows.length < 2 || rows.length > 4,
    [`Give it two or three of its system’s sliders: ${Object.keys(system.sliders).join(', ')}.`]:
      sliders.length < 2 || sliders.length > 3 || sliders.some((id) => !system.sliders[id]),
    'Give it at most three meters.': meters.length > 3,
    'A meter names clients that the system doesn’t have.': meters.some(
      (meter) => 'clients' in meter && !system.clientGroups.some(({ label }) => label === meter.clients),
    ),
    'Give it three goals with different ids.':
      goals.length !== 3 || new Set(goals.map(({ id }) => id)).size !== 3,
    'A goal names a row that doesn’t exist.': goals.some(({ needs }) =>
      needs.some(({ row }) => !rows.some(({ id }) => id === row)),
    ),
    'A solution sets a value that its slider doesn’t have.': sets.some(({ slider, value }) => {
      const known = system.sliders[slider];
      return !known || !isOnSlider(known, value);
    }),
  };
  return Object.entries(problems).flatMap(([text, isFound]) => (isFound ? text : []));
}

/** A slider that no row owns sets every row, also while it is out of sight. */
function checkParams({ system, rows }: Playground): string[] {
  return Object.entries(system.sliders).flatMap(([slider, { defaultValue, getCommands }]) => {
    if (rows.some(({ ownSliders }) => ownSliders?.includes(slider))) return [];
    const sets = getCommands(defaultValue).flatMap((command) => (command.verb === 'set' ? command : []));
    return rows.flatMap(({ id, params }) =>
      sets
        .filter(({ param, value }) => (params[param] ?? value) !== value)
        .map(
          ({ param }) =>
            `The slider “${slider}” overrides “${param}” of the row “${id}”. List it in another row’s ownSliders.`,
        ),
    );
  });
}

function checkGoal(playground: Playground, goal: Goal): string[] {
  const missed = range(START_COUNT).filter((start) => !solveGoal(playground, goal, start));
  return [
    ...(missed.length > 0
      ? [`The solution of “${goal.id}” fails from ${missed.length} of ${START_COUNT} moments.`]
      : []),
    ...(wait(playground, goal, startSession(playground), IDLE_GAPS, 0)
      ? [`Waiting alone meets “${goal.id}”.`]
      : []),
  ];
}

/** Each row must be the best or the worst at some number, at the start or after a solution, and no two may be alike. */
function checkRows(playground: Playground): string[] {
  const { system, rows, meters, goals } = playground;
  const healthy = startSession(playground);
  const solved = goals.flatMap((goal) => solveGoal(playground, goal) ?? []);
  const columns = [healthy, ...solved].flatMap((session) =>
    range(PATIENCE_GAPS).flatMap(() => {
      session.advance(session.nowUs + system.gapUs);
      return meters.map((meter) => readMeter(meter, session).map(({ value }) => value ?? Infinity));
    }),
  );
  const isHealthy = healthy.runs.every(({ outcomes }) => outcomes.every(({ status }) => status === 'right'));
  const problems = rows.flatMap(({ id }, index) => {
    const isExtreme = (values: number[]) =>
      new Set(values).size > 1 &&
      [Math.min(...values), Math.max(...values)].includes(values[index] as number);
    const twin = rows.find(
      (_, other) => other < index && columns.every((values) => values[other] === values[index]),
    );
    if (twin) return `The rows “${twin.id}” and “${id}” always have the same numbers.`;
    return columns.some(isExtreme) ? [] : `The row “${id}” is never the best or the worst.`;
  });
  return isHealthy ? problems : ['A request goes wrong before the learner has done anything.', ...problems];
}

/** Returns what is wrong with a playground, as sentences for its author. */
export function verifyPlayground(playground: Playground): string[] {
  const errors = [...checkData(playground), ...checkParams(playground)];
  if (errors.length > 0) return errors;
  try {
    return [...playground.goals.flatMap((goal) => checkGoal(playground, goal)), ...checkRows(playground)];
  } catch (error) {
    return [`It can’t be played: ${error instanceof Error ? error.message : error}`];
  }
}
