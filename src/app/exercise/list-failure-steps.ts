/** Describes the calls and faults of a failing run, for its report. */

import type { Exercise } from '#/exercises/exercise';
import { createScenario, type ExerciseRun, getWorkload } from '#/exercises/exercise-run';
import { formatCommand, formatOrdinal, formatTime } from '#/figure';
import { capitalize } from '#/protocols/spec';
import type { Scenario } from '#/scenario/schema/scenario';
import type { Command, Json, Micros } from '#/sim';

export interface FailureStep {
  readonly at: Micros;
  readonly text: string;
  readonly isCall: boolean;
}

/** More calls than this would bury the faults. */
const MAX_LISTED_CALLS = 10;

const getName = ({ nodes }: Scenario, id: string) => nodes.find((node) => node.id === id)?.label ?? id;

function formatArgument(value: Json | undefined): string {
  if (value === null || value === undefined) return '';
  return typeof value === 'object' ? Object.values(value).map(formatArgument).join(', ') : String(value);
}

function formatFault(command: Command, later: readonly Command[], scenario: Scenario): string {
  if ('message' in command) {
    // “vote 2” would read as a term or a version of the learner's own.
    const { from, to, kind, nth, copy } = command.message;
    const message = `${copy ? 'the copy of ' : ''}the ${formatOrdinal(nth)} “${kind}” message`;
    const duration = command.verb === 'delay' ? ` by ${formatTime(command.byUs)}` : '';
    return `${capitalize(command.verb)} ${message} from ${getName(scenario, from)} to ${getName(scenario, to)}${duration}`;
  }
  if (command.verb === 'crash' && command.afterEffect !== undefined) {
    const handler = command.on ? `its next handler for “${command.on}”` : 'its next handler';
    const name = getName(scenario, command.node);
    return command.afterEffect === 0
      ? `Crash ${name} as ${handler} starts`
      : `Crash ${name} inside ${handler}, just after the ${formatOrdinal(command.afterEffect)} thing that it writes, sends or schedules`;
  }
  const text = capitalize(formatCommand(command, scenario));
  if (command.verb === 'cut' && !later.some(({ verb }) => verb === 'heal')) return `${text}, with no repair`;
  return command.verb === 'rule' && command.rules.delayUs === 0
    ? `${text}, for messages sent from now on`
    : text;
}

/** Returns the steps in time order. */
export function listFailureSteps(exercise: Exercise, run: ExerciseRun): readonly FailureStep[] {
  const scenario = createScenario(exercise, run);
  const calls = run.calls.length > MAX_LISTED_CALLS ? [] : getWorkload(exercise, run.calls);
  const commands = run.steps.map(({ command }) => command);
  return [
    ...calls.map(({ at, node, op }) => ({
      at,
      text: `Call ${op.f}(${formatArgument(op.value)}) on ${getName(scenario, node)}`,
      isCall: true,
    })),
    ...run.steps.map(({ at, command }, i) => ({
      at,
      text: formatFault(command, commands.slice(i + 1), scenario),
      isCall: false,
    })),
  ].sort((a, b) => a.at - b.at);
}
