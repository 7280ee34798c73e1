/** Finds and names the places between two steps of a node at which a learner can crash it. */

import { formatNode } from '#/engine/presentation/labels';
import { retimeCommands } from '#/engine/runs/retime-commands';
import type { TimedCommand } from '#/engine/scenario/faults';
import type { Command, Entry, Micros, NodeId } from '#/engine/sim';
import { findStepBeforeCrash, isArmedCrash, isNodeStep, type NodeStep, PlayerRecording } from '#/web/player';
import { formatKind } from '../format/names';
import type { Run } from '../run';

const MAX_EFFECTS = 12;
const MAX_POINTS = 8;
const MAX_EVENTS = 2_000;

export interface CrashPoint {
  /** The last thing that the node does before it crashes: "sends “commit” to Hotel". */
  readonly label: string;
  /** The commands of the try with this crash. It replaces an earlier crash point of the same node. */
  readonly commands: readonly TimedCommand[];
}

/** Returns a verb phrase. A message is named by what it shows on the stage, or else by its kind. */
function formatStep(run: Run, step: NodeStep): string {
  if (step.type === 'persisted') return run.labels.formatWrite(step);
  const text = run.scene?.drawMessage(step, run.sceneRun('wide'))?.text;
  return `sends ${text ? `“${text}”` : `the ${formatKind(run, step.kind)}`} to ${formatNode(run.scenario, step.to)}`;
}

/**
 * Names a crash between two steps, for its marker. Returns null for any other command.
 * @param step The step after which it struck, if it did.
 */
export function formatCrashPoint(run: Run, command: Command, step: NodeStep | null): string | null {
  if (!isArmedCrash(command)) return null;
  const timing = step ? `after it ${formatStep(run, step)}` : 'between two steps';
  return `Crash ${formatNode(run.scenario, command.node)} ${timing}`;
}

function simulate(run: Run, commands: readonly TimedCommand[], untilUs: Micros): readonly Entry[] {
  const { config, protocol } = run.recording;
  const recording = new PlayerRecording(config, protocol);
  recording.schedule(retimeCommands(config, protocol, commands));
  recording.advance(untilUs, MAX_EVENTS);
  return recording.traceAt(recording.frontier());
}

/** Returns the name by which a crash can wait for the handler that this entry starts, or null. */
function getTrigger(entry: Entry): string | null {
  if (entry.type === 'invoked') return 'invoke';
  if (entry.type === 'delivered') return entry.kind;
  if (entry.type === 'timer fired') return entry.name;
  return null;
}

/**
 * Returns a crash after each step that a node takes in the current try, in order. Only the first handler with a step
 * is offered for each message kind or timer. A steady run has no crash points.
 */
export function findCrashPoints(run: Run, node: NodeId): readonly CrashPoint[] {
  if (!run.tries) return [];
  const others = run.tries.current.commands.filter(
    ({ command }) => !(isArmedCrash(command) && command.node === node),
  );
  const trace = simulate(run, others, run.timeLimit()).filter((entry) => entry.node === node);
  const isOffered = (step: NodeStep) => step.type === 'persisted' || !run.isRoutine(step);
  const steps = trace.filter(isNodeStep).filter(isOffered);
  const points = new Map<string, CrashPoint>();
  const offeredTriggers = new Set<string>();
  for (const [i, entry] of trace.entries()) {
    const on = getTrigger(entry);
    if (on === null || offeredTriggers.has(on) || points.size >= MAX_POINTS) continue;
    const missing = new Set(
      steps.filter(({ event }) => event === entry.event).map((step) => formatStep(run, step)),
    );
    if (missing.size === 0) continue;
    offeredTriggers.add(on);
    // Armed as early as possible, so that it stays with its handler when other faults delay that.
    const at =
      trace.slice(0, i).findLast((other) => other.type === 'restarted' || getTrigger(other) === on)?.at ?? 0;
    // Timers count as effects too, so only a simulation tells which count ends after which step.
    for (let afterEffect = 1; afterEffect <= MAX_EFFECTS && missing.size > 0; afterEffect++) {
      const crash: TimedCommand = { at, command: { verb: 'crash', node, disk: 'kept', afterEffect, on } };
      const commands = [...others, crash];
      const step = findStepBeforeCrash(simulate(run, commands, entry.at), crash);
      const label = step && formatStep(run, step);
      if (label && missing.delete(label) && !points.has(label)) points.set(label, { label, commands });
    }
  }
  return [...points.values()].slice(0, MAX_POINTS);
}
