/**
 * Runs one fault schedule, checking properties during and after it. Faults that have no effect are omitted
 * from the resulting steps, so that the steps can be replayed in a `Recording`.
 */

import {
  type Command,
  createLiveView,
  type HistoryEvent,
  type Invocation,
  type Micros,
  type NodeId,
  type Protocol,
  type RunInput,
  Simulation,
  type SimulationConfig,
  type View,
} from '#/engine/sim';

/** A fault on a message in flight. The target is chosen when the fault is injected. */
export interface MessageFault {
  readonly at: Micros;
  readonly messageVerb: 'drop' | 'duplicate' | 'delay';
  /** Waits for a message of this kind. If unset, targets any message in flight, if there is one. */
  readonly kind?: string;
  /** A random number that picks one of the messages in flight. */
  readonly selector: number;
  /** The length of a delay; unused by the other verbs. */
  readonly byUs: Micros;
}

/** Watches a node from time `at`. Once the node has crashed, restarts it `afterUs` later. */
interface RestartAfterCrash {
  readonly at: Micros;
  readonly crashedNode: NodeId;
  readonly afterUs: Micros;
}

interface TimedCommand {
  readonly at: Micros;
  readonly command: Command;
}

export type FaultEvent = TimedCommand | MessageFault | RestartAfterCrash;

/** The inputs of one fuzzing run. */
export interface FuzzCase {
  /** Null selects the scenario's own seed. */
  readonly seed: number | null;
  readonly faults: readonly FaultEvent[];
  readonly calls: readonly Invocation[];
}

/** A run up to some position. Valid only until the run goes on. */
export interface TrialRun {
  readonly view: View;
  readonly history: readonly HistoryEvent[];
  readonly hasEnded: boolean;
}

/** A property to check. `holds` throws if the result cannot be decided. */
export interface Property {
  readonly name: string;
  readonly holds: (run: TrialRun) => boolean;
  /** True if a violation before the end of the run counts. */
  readonly isSafety: boolean;
}

export interface Violation {
  readonly property: string;
  /** The index of the event after which the violation was detected. */
  readonly index: number;
  readonly at: Micros;
}

/** A property that threw, such as a checker that ran out of its budget. */
export interface UndecidedProperty {
  readonly property: string;
  readonly reason: string;
}

export const formatUndecided = ({ property, reason }: UndecidedProperty): string => `${property}: ${reason}`;

export interface TrialResult {
  readonly steps: readonly RunInput[];
  readonly violation: Violation | null;
  readonly events: number;
  readonly undecided: readonly UndecidedProperty[];
  /** The final state. */
  readonly view: View;
}

export interface CheckOptions {
  readonly properties: readonly Property[];
  /** The number of events between checks. */
  readonly interval: number;
  /** Checks safety properties during the run too, to stop at a violation. By default, only the end is judged. */
  readonly stopsAtViolation?: boolean;
  /** Stops the run after this many events. */
  readonly maxEvents?: number;
  /** With `stopsAtViolation`: evaluates liveness properties during the run too, and receives every result. */
  readonly onCheck?: (property: string, holds: boolean, index: number, at: Micros) => void;
  /** Receives the run's history. */
  readonly history?: HistoryEvent[];
}

/** Runs a protocol under faults given in time order. */
export function runTrial(
  config: SimulationConfig,
  protocol: Protocol,
  faults: readonly FaultEvent[],
  checks: CheckOptions,
): TrialResult {
  return new TrialRunner(config, protocol, checks).run(faults);
}

class TrialRunner {
  private readonly history: HistoryEvent[];
  /** The length of the history at the last check. */
  private checkedLength = 0;
  private readonly simulation: Simulation;
  private readonly steps: RunInput[] = [];
  private readonly undecided: UndecidedProperty[] = [];
  private violation: Violation | null = null;
  private eventsUntilCheck: number;
  /** The remaining faults, in time order. */
  private pendingFaults: FaultEvent[] = [];
  private pendingRestarts: RestartAfterCrash[] = [];
  /** Message faults waiting for a message of their kind. */
  private pendingMessageFaults: MessageFault[] = [];

  constructor(
    config: SimulationConfig,
    protocol: Protocol,
    private readonly checks: CheckOptions,
  ) {
    this.history = checks.history ?? [];
    this.simulation = new Simulation(config, protocol, {
      trace: null,
      history: this.history,
    });
    this.eventsUntilCheck = checks.interval;
  }

  run(faults: readonly FaultEvent[]): TrialResult {
    const { simulation } = this;
    this.pendingFaults = [...faults];
    const { maxEvents = Number.MAX_SAFE_INTEGER } = this.checks;
    while (this.violation === null && simulation.index < maxEvents) {
      const next = this.pendingFaults[0];
      const at = simulation.nextAt();
      if (at !== null && (next === undefined || at <= next.at)) this.runNextEvent();
      else if (next === undefined) break;
      else this.injectFault(next);
    }
    if (this.violation === null) this.checkProperties(simulation.nextAt() === null);
    const { violation, steps, undecided } = this;
    return { steps, violation, undecided, events: simulation.index, view: createLiveView(simulation) };
  }

  private runNextEvent(): void {
    this.simulation.next();
    if (this.pendingRestarts.length > 0) this.schedulePendingRestarts();
    if (this.pendingMessageFaults.length > 0) this.injectPendingMessageFaults();
    if (--this.eventsUntilCheck <= 0) this.runPeriodicChecks();
  }

  private injectFault(fault: FaultEvent): void {
    const { simulation } = this;
    this.pendingFaults.shift();
    if ('crashedNode' in fault) {
      this.pendingRestarts.push(fault);
      this.schedulePendingRestarts();
      return;
    }
    if ('messageVerb' in fault && fault.kind !== undefined) {
      this.pendingMessageFaults.push(fault);
      this.injectPendingMessageFaults();
      return;
    }
    const command = 'command' in fault ? fault.command : this.resolveMessageFault(fault);
    if (command === null || simulation.validateCommand(command) !== null) return;
    this.applyCommand(command, fault.at);
  }

  private applyCommand(command: Command, at: Micros): void {
    this.steps.push({ index: this.simulation.index, at, command });
    this.simulation.apply(command, at);
    this.runPeriodicChecks();
  }

  /** Applies each waiting message fault whose kind is now in flight. */
  private injectPendingMessageFaults(): void {
    const { core } = this.simulation;
    const kindsInFlight = new Set(core.state.queue.flatMap((p) => (p.type === 'arrive' ? [p.kind] : [])));
    this.pendingMessageFaults = this.pendingMessageFaults.filter((fault) => {
      if (!kindsInFlight.has(fault.kind as string) || this.violation !== null) return true;
      const command = this.resolveMessageFault(fault);
      if (command === null || this.simulation.validateCommand(command) !== null) return true;
      this.applyCommand(command, core.state.now);
      return false;
    });
  }

  /** Schedules the restart of each watched node that has crashed. */
  private schedulePendingRestarts(): void {
    const { core } = this.simulation;
    this.pendingRestarts = this.pendingRestarts.filter(({ afterUs, crashedNode }) => {
      if (core.state.nodes[core.indexOf(crashedNode)]?.status !== 'crashed') return true;
      const restart: TimedCommand = {
        at: core.state.now + afterUs,
        command: { verb: 'restart', node: crashedNode },
      };
      const position = this.pendingFaults.findIndex(({ at }) => at > restart.at);
      this.pendingFaults.splice(position < 0 ? this.pendingFaults.length : position, 0, restart);
      return false;
    });
  }

  /** Picks the message kind first, so that rare kinds are targeted as often as common ones. */
  private resolveMessageFault({
    byUs,
    kind: requiredKind,
    messageVerb,
    selector,
  }: MessageFault): Command | null {
    const inFlight = this.simulation.view().messages.filter(({ status }) => status === 'in flight');
    const kinds = [...new Set(inFlight.map(({ kind }) => kind))];
    const kind = requiredKind ?? kinds[selector % Math.max(1, kinds.length)];
    const candidates = inFlight.filter((m) => m.kind === kind);
    const target =
      candidates[Math.floor(selector / Math.max(1, kinds.length)) % Math.max(1, candidates.length)];
    if (!target) return null;
    const { copy, from, nth, to } = target;
    const message = { from, to, kind: target.kind, nth, copy };
    return messageVerb === 'delay' ? { verb: messageVerb, message, byUs } : { verb: messageVerb, message };
  }

  private runPeriodicChecks(): void {
    this.eventsUntilCheck = this.checks.interval;
    // Most events, such as heartbeats, add nothing to the history, and judging a run is expensive.
    if (this.checks.stopsAtViolation && this.history.length > this.checkedLength) this.checkProperties(false);
  }

  private checkProperties(hasEnded: boolean): void {
    const { simulation, history, checks } = this;
    if (checks.properties.length === 0 || this.violation !== null) return;
    this.checkedLength = history.length;
    const { index, now: at } = simulation;
    const run = { view: createLiveView(simulation), history, hasEnded };
    for (const { name, holds, isSafety } of checks.properties) {
      const isFinal = isSafety || hasEnded;
      if (!isFinal && !checks.onCheck) continue;
      const result = this.tryEvaluate(name, () => holds(run));
      if (result === null) continue;
      checks.onCheck?.(name, result, index, at);
      if (!result && isFinal) this.violation ??= { property: name, index, at };
    }
  }

  /** Returns null if the property throws. */
  private tryEvaluate(name: string, evaluate: () => boolean): boolean | null {
    try {
      return evaluate();
    } catch (error) {
      this.undecided.push({ property: name, reason: error instanceof Error ? error.message : String(error) });
      return null;
    }
  }
}
