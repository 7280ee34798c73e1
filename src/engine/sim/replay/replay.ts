/** Replays a recorded run by running its events and reapplying its inputs. */

import { SimulationError } from '../errors';
import type { Simulation } from '../runtime/simulation';
import { type Entry, firstEntryId, trimTrace } from '../trace/entry';
import { type EventLog, findCheckpoint } from './event-log';

/** Advances a simulation, which must be at a position of this log, to position `index`. */
export function replayTo(simulation: Simulation, log: EventLog, index: number): void {
  let inputIndex = log.steps.findIndex((input) => input.index >= simulation.index);
  if (inputIndex < 0) inputIndex = log.steps.length;
  while (simulation.index < index) {
    const input = log.steps[inputIndex];
    if (input?.index !== simulation.index) {
      if (!simulation.next())
        throw new SimulationError(`Replaying stopped at event ${simulation.index} of ${index}.`);
      continue;
    }
    simulation.apply(input.command, input.at);
    inputIndex++;
  }
}

/**
 * Restores the nearest checkpoint and replays to `index`.
 * @param trace Receives the entries after the checkpoint.
 */
export function rebuild(
  simulation: Simulation,
  log: EventLog,
  index: number,
  trace: Entry[] | null = null,
): void {
  simulation.restore(findCheckpoint(log, index).state, trace);
  replayTo(simulation, log, index);
}

/**
 * Regenerates trimmed trace entries by replaying from a checkpoint. It caches one range, so that moving
 * forward replays only the new events.
 */
export class TraceReplayer {
  private simulation: Simulation | null = null;
  private trace: Entry[] = [];
  private log: EventLog | null = null;

  constructor(private readonly createSimulation: () => Simulation) {}

  /** Returns the replaying simulation if it is at this position. Callers must not mutate it. */
  simulationAt(log: EventLog, index: number): Simulation | null {
    return this.log === log && this.simulation?.index === index ? this.simulation : null;
  }

  /** Returns at least `minCount` entries up to a position, or all of them if there are fewer. */
  entriesUpTo(log: EventLog, index: number, minCount: number): readonly Entry[] {
    return this.lastEntries(log, index, minCount, Number.MAX_SAFE_INTEGER);
  }

  /** Like `entriesUpTo`, but copies only the last `count` entries. */
  lastEntries(log: EventLog, index: number, minCount: number, count: number): readonly Entry[] {
    const end = log.entryCounts.at(index) as number;
    const firstNeededId = Math.max(0, end - minCount);
    const checkpoint = findCheckpoint(
      log,
      firstNeededId === 0 ? 0 : log.entryCounts.findLastAtMost(firstNeededId),
    );
    const { simulation } = this;
    const canContinue = simulation && this.log === log && firstEntryId(this.trace) <= firstNeededId;
    if (!canContinue || simulation.index < checkpoint.index) this.restartAt(log, checkpoint.index);
    const replaying = this.simulation as Simulation;
    if (replaying.index < index) {
      trimTrace(this.trace, 4 * minCount);
      replayTo(replaying, log, index);
    }
    if (this.trace.length === 0) return [];
    const endIndex = end - firstEntryId(this.trace);
    return this.trace.slice(Math.max(0, endIndex - count), endIndex);
  }

  private restartAt(log: EventLog, index: number): void {
    // The entries before the first event are emitted only by the simulation's constructor.
    if (index === 0 || !this.simulation) this.simulation = this.createSimulation();
    this.trace = index === 0 ? [...this.simulation.trace] : [];
    this.log = log;
    this.simulation.restore(findCheckpoint(log, index).state, this.trace);
  }
}
