/** Finds and names the places between two steps of a node at which a learner can crash it. */

import { formatNode } from '#/engine/presentation/labels';
import { type RunSetup, recordRun } from '#/engine/runs/record-run';
import type { TimedCommand } from '#/engine/scenario/faults';
import type { Entry, EntryOf, Micros, NodeId } from '#/engine/sim';
import type { Player } from '#/web/player';

const MAX_EFFECTS = 12;
const MAX_POINTS = 8;
/** Each point takes several simulations of the run so far. */
const MAX_EVENTS = 5_000;

/** A disk write, or a message that the node sends. */
type Step = EntryOf<'persisted' | 'sent'>;

const isStep = (entry: Entry): entry is Step => entry.type === 'persisted' || entry.type === 'sent';

export interface CrashPoint extends TimedCommand {
  /** The last thing that the node does before it crashes: "sends “commit” to Hotel". */
  readonly label: string;
}

/** Returns a verb phrase. A message is named by what it shows on the stage, or else by its kind. */
function formatStep(player: Player, step: Step): string {
  const { labels, scene, scenario } = player;
  if (step.type === 'persisted') return labels.formatWrite(step);
  const text = scene.drawMessage(step, player.sceneRun('wide'))?.text;
  return `sends ${text ? `“${text}”` : `the ${labels.getMessage(step.kind).noun}`} to ${formatNode(scenario, step.to)}`;
}

/** Returns the name by which a crash can wait for the handler that this entry starts, or null. */
function getTrigger(entry: Entry): string | null {
  if (entry.type === 'invoked') return 'invoke';
  if (entry.type === 'delivered') return entry.kind;
  return entry.type === 'timer fired' ? entry.name : null;
}

/** Returns the last step of the handler that a crash interrupts, up to the handler that `start` begins. */
function findLastStep(
  { module }: Player,
  setup: RunSetup,
  crash: TimedCommand,
  start: Entry,
): Step | undefined {
  const earlier = setup.commands
    .filter(({ at }) => at <= start.at)
    .map(({ at, command }) => ({ at, command }));
  const commands = [...earlier, crash].sort((a, b) => a.at - b.at);
  const { trace } = recordRun({ ...setup, commands }, module, start.event + 1).recording;
  const armed = trace.find((entry) => entry.type === 'command' && entry.command === crash.command);
  const crashed = trace.find(({ type, cause }) => type === 'crashed' && cause === armed?.id);
  return trace.filter(isStep).findLast(({ event }) => event === crashed?.event);
}

/**
 * Returns a crash after each step that a node takes after `fromUs`, in order. Only the first handler with a step is
 * offered for each message kind or timer.
 * @param setup That of the player's run.
 */
export function findCrashPoints(player: Player, setup: RunSetup, node: NodeId, fromUs: Micros): CrashPoint[] {
  const trace = player.recording.trace.filter(
    (entry) => entry.node === node && entry.at > fromUs && entry.event < MAX_EVENTS,
  );
  const steps = trace.filter(isStep).filter((step) => step.type === 'persisted' || !player.isRoutine(step));
  const points = new Map<string, CrashPoint>();
  const offeredTriggers = new Set<string>();
  for (const entry of trace) {
    const on = getTrigger(entry);
    if (on === null || offeredTriggers.has(on) || points.size >= MAX_POINTS) continue;
    const missing = new Set(
      steps.filter(({ event }) => event === entry.event).map((step) => formatStep(player, step)),
    );
    if (missing.size > 0) offeredTriggers.add(on);
    // Timers count as effects too, so only a simulation tells which count ends after which step.
    for (let afterEffect = 1; afterEffect <= MAX_EFFECTS && missing.size > 0; afterEffect++) {
      const crash: TimedCommand = {
        at: entry.at - 1,
        command: { verb: 'crash', node, disk: 'kept', afterEffect, on },
      };
      const step = findLastStep(player, setup, crash, entry);
      const label = step && formatStep(player, step);
      if (label && missing.delete(label) && !points.has(label)) points.set(label, { ...crash, label });
    }
  }
  return [...points.values()].slice(0, MAX_POINTS);
}
