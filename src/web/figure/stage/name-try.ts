/** Names a try by what the learner changed. */

import { formatBriefCommand } from '#/engine/presentation/format-command';
import { getInitialKnobValue } from '#/engine/scenario/knobs';
import type { Knob } from '#/engine/scenario/schema/scenario';
import { type Command, canonicalJson } from '#/engine/sim';
import { capitalize, formatDuration } from '#/engine/text';
import { getLinkDelay, isRepair, type PlayedTry } from '#/web/player';
import { formatWithUnit } from '../controls/settings-layout';
import type { Run } from '../run';
import { formatCrashPoint } from './find-crash-points';

function formatKnob(knob: Knob, { knobs }: PlayedTry, run: Run): string {
  const { label, kind } = knob;
  const value = getInitialKnobValue(knob, { ...run.options.variant?.knobs, ...knobs });
  if (kind === 'switch') return `${label}: ${value ? 'on' : 'off'}`;
  if (!Array.isArray(kind)) return `${label}: ${formatWithUnit(Number(value), kind.unit)}`;
  const option = kind.find((candidate) => candidate.value === value)?.label;
  return label.endsWith('?') ? `${option}` : `${label}: ${option}`;
}

function listFaults({ applied, crashSteps }: PlayedTry, run: Run) {
  return applied.map(({ at, command }, i) => {
    const crashPoint = formatCrashPoint(run, command, crashSteps[i] ?? null);
    const name = crashPoint ?? capitalize(formatBriefCommand(command, run));
    // These stay with their step or message, whatever their time.
    const atUs = crashPoint !== null || 'message' in command ? 0 : at;
    const timedName = atUs > 0 ? `${name} at ${formatDuration(Math.round(atUs / 1000) * 1000)}` : name;
    return { command, key: canonicalJson(command), atUs, name, timedName };
  });
}

type Faults = ReturnType<typeof listFaults>;

const subtractFaults = (faults: Faults, others: Faults): Faults =>
  faults.filter(({ key, atUs }) => !others.some((other) => other.key === key && other.atUs === atUs));

function getNoun(command: Command): string {
  if (isRepair(command)) return 'repair';
  if (getLinkDelay(command)) return 'delay';
  return ['crash', 'cut', 'delay', 'drop', 'pause'].includes(command.verb) ? command.verb : 'change';
}

/** Lists how a try differs from the default, with values and times. */
export function listChanges(played: PlayedTry, run: Run): readonly string[] {
  const knobs = run.scenario.knobs.filter(({ id }) => id in played.knobs);
  return [
    ...listFaults(played, run).map(({ timedName }) => timedName),
    ...knobs.map((knob) => formatKnob(knob, played, run)),
  ];
}

/**
 * Returns a tile's label, such as "Retries: 2", "Crash A, +1 more" or "Without your crash".
 * @param other The try on the other tile, if any. The label leaves out what both have.
 */
export function nameTry(played: PlayedTry, other: PlayedTry | undefined, run: Run): string {
  if (listChanges(played, run).length === 0)
    return run.narrationStops.length > 0 ? 'As in the story' : 'No changes';
  const faults = listFaults(played, run);
  const otherFaults = other ? listFaults(other, run) : [];
  const knobs = run.scenario.knobs.filter(({ id }) => played.knobs[id] !== other?.knobs[id]);
  const [first, ...rest] = [
    ...subtractFaults(faults, otherFaults).map(({ key, name, timedName }) =>
      otherFaults.some((fault) => fault.key === key) ? timedName : name,
    ),
    ...knobs.map((knob) => formatKnob(knob, played, run)),
  ];
  if (first) return rest.length > 0 ? `${first}, +${rest.length} more` : first;
  const [missing, ...moreMissing] = subtractFaults(otherFaults, faults);
  // The tries differ only in a command that couldn't be applied.
  if (!missing) return nameTry(played, undefined, run);
  if (moreMissing.length > 0) return `Without ${moreMissing.length + 1} changes`;
  const isOnlyOfKind = faults.every(({ command }) => command.verb !== missing.command.verb);
  return `Without ${isOnlyOfKind ? 'your' : 'that'} ${getNoun(missing.command)}`;
}

/** Returns a tile's outcome. If the longer try had more requests, both say their length, or a repair would look harmful. */
export function formatOutcome(
  { outcome, limitUs, requestCount }: PlayedTry,
  other: PlayedTry | undefined,
): string {
  const growsWithTime = other && (limitUs - other.limitUs) * (requestCount - other.requestCount) > 0;
  return growsWithTime ? `${outcome} in ${formatDuration(limitUs)}` : outcome;
}
