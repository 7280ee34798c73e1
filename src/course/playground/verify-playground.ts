/** Proves a playground's steps and rows by playing it. */

import { range } from 'd3-array';
import { PATIENCE_GAPS, solveStep, waitForTask } from './judge-task';
import {
  listChanges,
  listTasks,
  narrowPlayground,
  type Playground,
  type Step,
  startSession,
} from './playground';
import { readMeter } from './read-meter';
import { isOnSlider } from './settings-link';

/** A solution is tried from this many moments. */
const START_COUNT = 12;
const IDLE_GAPS = 200;

function checkData({ system, rows, sliders, meters, steps }: Playground): string[] {
  const sets = steps
    .flatMap(listTasks)
    .flatMap(({ solution }) => listChanges(solution).filter((change) => change.type === 'set'));
  const meterLists = [meters, ...steps.map((step) => step.meters ?? [])];
  const isInSight = (step: Step, row: string) =>
    rows.some(({ id }) => id === row) && (step.rows?.includes(row) ?? true);
  const problems = {
    'Give it two to four rows.': rows.length < 2 || rows.length > 4,
    [`Give it two or three of its system’s sliders: ${Object.keys(system.sliders).join(', ')}.`]:
      sliders.length < 2 || sliders.length > 3 || sliders.some((id) => !system.sliders[id]),
    'Give it at most three meters.': meterLists.some(({ length }) => length > 3),
    'A meter names clients that the system doesn’t have.': meterLists
      .flat()
      .some(
        (meter) => 'clients' in meter && !system.clientGroups.some(({ label }) => label === meter.clients),
      ),
    'Give it three steps with different ids.':
      steps.length !== 3 || new Set(steps.map(({ id }) => id)).size !== 3,
    'A step names a row that doesn’t exist, or isn’t among its own.': steps.some((step) =>
      [
        ...(step.rows ?? []),
        ...listTasks(step).flatMap(({ needs, misses = [] }) => [...needs, ...misses].map(({ row }) => row)),
      ].some((row) => !isInSight(step, row)),
    ),
    // Its slider would otherwise set the other rows.
    'A step leaves out a row that has sliders of its own.': steps.some((step) =>
      rows.some(({ id, ownSliders }) => ownSliders?.length && !isInSight(step, id)),
    ),
    'Give the first two steps a guess, and the first only two designs and one control.':
      steps.slice(0, 2).some(({ guess }) => !guess) ||
      (steps[0]?.rows ?? rows).length !== 2 ||
      steps[0]?.controls.length !== 1,
    'Give each guess two to four options, and the index of one as its answer.': steps.some(
      ({ guess }) =>
        guess && (guess.options.length < 2 || guess.options.length > 4 || !guess.options[guess.answer]),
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

function checkStep(whole: Playground, step: Step): string[] {
  const playground = narrowPlayground(whole, step);
  const missed = range(START_COUNT).filter((start) => !solveStep(playground, step, start));
  const idle = startSession(playground);
  return [
    ...(missed.length > 0
      ? [`The solution of “${step.id}” fails from ${missed.length} of ${START_COUNT} moments.`]
      : []),
    ...(waitForTask(playground, step, idle, IDLE_GAPS, 0) ? [`Waiting alone completes “${step.id}”.`] : []),
  ];
}

/** Each row must be the best or the worst at some number, at the start or after a solution, and no two may be alike. */
function checkRows(playground: Playground): string[] {
  const { system, rows, meters, steps } = playground;
  const healthy = startSession(playground);
  const solved = steps.flatMap((step) => solveStep(playground, step) ?? []);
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
    return [...playground.steps.flatMap((step) => checkStep(playground, step)), ...checkRows(playground)];
  } catch (error) {
    return [`It can’t be played: ${error instanceof Error ? error.message : error}`];
  }
}
