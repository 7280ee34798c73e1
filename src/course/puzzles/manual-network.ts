/**
 * The rules of play: messages wait on their links, and time passes only on request. Each move is a few ordinary
 * commands to the simulator. Links take no time, so different orders of moves often reach the same state.
 */

import type { ProtocolModule } from '#/engine/contracts';
import type { FinishedRun } from '#/engine/runs/finished-run';
import { constantLatency } from '#/engine/scenario/builders/commands';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { buildInteractiveConfig } from '#/engine/scenario/time-limit';
import {
  type Command,
  createLiveView,
  type Entry,
  type EntryOf,
  extractHistory,
  extractOperations,
  type HistoryEvent,
  type MessageRef,
  Simulation,
  SimulationError,
  type View,
} from '#/engine/sim';
import type { SimulationState } from '#/engine/sim/runtime/state';
import type { NetworkRules, PuzzleAction } from '../schema/puzzle';
import { Judge, matchesFilter } from './judge';

/** Events that are closer together than this happen in one move. */
const INSTANT_US = 100;
/** More trace entries in one move mean that a protocol never comes to rest. */
const MAX_ENTRIES_PER_MOVE = 5_000;

export interface WaitingMessage {
  readonly sent: EntryOf<'sent'>;
  /** Equal for messages with the same link, kind and body, which form one pile. */
  readonly content: string;
}

/** `id` is the form in which moves are written, saved and graded, such as "deliver charge 1 browser>payment". */
export type NetworkMove = { readonly id: string } & (
  | { readonly type: 'wait' }
  | { readonly type: 'deliver' | 'drop'; readonly message: WaitingMessage }
  | { readonly type: 'action'; readonly action: PuzzleAction }
);

/** The state between two moves. Immutable. */
export interface Position {
  readonly state: SimulationState;
  readonly history: readonly HistoryEvent[];
  /** What the last move added to the trace. */
  readonly entries: readonly Entry[];
  /** Oldest first. */
  readonly waiting: readonly WaitingMessage[];
  /** The ids and menus of the actions that have been used. */
  readonly used: readonly string[];
  readonly canWait: boolean;
  /** True if an operation has ended at this very microsecond. */
  readonly hasJustCompleted: boolean;
}

/** Gets the view at time 0 and after each event, with the event's command if a move gave one. */
export type EventObserver = (view: View, command: Command | null) => void;

const WAIT: NetworkMove = { id: 'wait', type: 'wait' };

const toRef = ({ from, to, kind, nth }: MessageRef): MessageRef => ({ from, to, kind, nth });

export const toWaitingMessage = (sent: EntryOf<'sent'>): WaitingMessage => ({
  sent,
  content: JSON.stringify([sent.from, sent.to, sent.kind, sent.body]),
});

export function createMessageMove(type: 'deliver' | 'drop', message: WaitingMessage): NetworkMove {
  const { kind, nth, from, to } = message.sent;
  return { id: `${type} ${kind} ${nth} ${from}>${to}`, type, message };
}

export const isCompletion = (event: HistoryEvent): boolean =>
  event.type === 'completed' || (event.type === 'recorded' && event.record.kind === 'response');

/** Removes a scenario's own faults, latencies and time limit, which are the player's now. */
const toManualScenario = (scenario: Scenario): Scenario => ({
  ...scenario,
  runLength: 'unlimited',
  script: [],
  knobs: scenario.knobs.filter(({ bind }) => 'param' in bind || 'clock' in bind),
  links: scenario.links.map(({ between }) => ({ between, rules: constantLatency(0) })),
});

export class ManualNetwork {
  /** With `variant` and a play's commands, this scenario gives the same run in any player. */
  readonly scenario: Scenario;
  private readonly simulation: Simulation;
  private readonly initial: Position;

  // The move in progress.
  private entries: Entry[] = [];
  private history: HistoryEvent[] = [];
  private waiting: readonly WaitingMessage[] = [];
  private inspectedCount = 0;
  private observer: EventObserver | undefined;

  /** @throws {SimulationError} If the variant is invalid. */
  constructor(
    scenario: Scenario,
    readonly module: ProtocolModule,
    readonly variant: Variant,
    readonly rules: NetworkRules,
  ) {
    this.scenario = toManualScenario(scenario);
    const config = buildInteractiveConfig(this.scenario, module, variant);
    this.simulation = new Simulation(config, module.protocol, { trace: this.entries, history: this.history });
    this.initial = this.finishMove([], []);
  }

  /** Returns the position at time 0, before the rules' `opening`. */
  start(observer?: EventObserver): Position {
    this.beginMove(this.initial, observer);
    this.entries.push(...this.initial.entries);
    observer?.(this.simulation.view(), null);
    this.settle();
    return this.finishMove(this.initial.history, []);
  }

  /**
   * Lists one delivery per pile, oldest first, then waiting, then the actions. Throwing a message away is left out,
   * because it achieves no more than never delivering it.
   */
  listMoves(position: Position): readonly NetworkMove[] {
    const { waiting, canWait } = position;
    const moves = waiting
      .filter((message) => waiting.find(({ content }) => content === message.content) === message)
      .map((message) => createMessageMove('deliver', message));
    if (canWait) moves.push(WAIT);
    for (const action of this.rules.actions ?? [])
      if (this.isAvailable(position, action)) moves.push({ id: `do ${action.id}`, type: 'action', action });
    return moves;
  }

  /** @throws {SimulationError} If the simulator rejects one of an action's commands. */
  play(position: Position, move: NetworkMove, observer?: EventObserver): Position {
    this.beginMove(position, observer);
    // The checkers take operations that share an instant for concurrent.
    const at = position.state.now + (position.hasJustCompleted ? 1 : 0);
    let { used } = position;
    switch (move.type) {
      case 'wait':
        this.wait();
        break;
      case 'drop':
        this.remove('drop', move.message);
        break;
      case 'deliver':
        this.remove('release', move.message, at);
        break;
      case 'action':
        used = [...used, move.action.menu ?? move.action.id].sort();
        for (const command of move.action.commands) this.apply(command, at);
        break;
      default:
        move satisfies never;
    }
    this.settle();
    return this.finishMove(position.history, used);
  }

  /** @param trace Without it, patterns match only the entries of the history, which is all that a search keeps. */
  createJudge(position: Position, trace?: readonly Entry[]): Judge {
    const { scenario, module, simulation } = this;
    const { history, state } = position;
    const getTrace = () => trace ?? history.filter((event) => event.type !== 'recorded');
    const getView = () => (trace ? this.getView(position) : createLiveView(simulation.adopt(state)));
    const run: FinishedRun = {
      nodes: scenario.nodes,
      metrics: null,
      checkpoint: null,
      hasTrace: true,
      history,
      // The one simulation may have moved on since the last condition.
      get view() {
        return getView();
      },
      get trace() {
        return getTrace();
      },
      get records() {
        return extractHistory(history);
      },
      get operations() {
        return extractOperations(getTrace());
      },
    };
    return new Judge(scenario, module, run, false);
  }

  getView({ state }: Position): View {
    return this.simulation.adopt(state).view();
  }

  private isAvailable(position: Position, { id, menu, commands, when }: PuzzleAction): boolean {
    const { simulation } = this;
    const [first] = commands as [Command];
    if (position.used.includes(menu ?? id)) return false;
    if (simulation.adopt(position.state).validateCommand(first) !== null) return false;
    if (first.verb === 'invoke') {
      // A client that is busy or down would queue the call unseen.
      const client = simulation.nodes.state(simulation.core.indexOf(first.node));
      if (client.open || client.status !== 'running') return false;
    }
    return !when || this.createJudge(position).meets(when);
  }

  private beginMove(position: Position, observer: EventObserver | undefined): void {
    this.entries = [];
    this.history = [];
    this.inspectedCount = 0;
    this.waiting = position.waiting;
    this.observer = observer;
    this.simulation.restore(position.state, this.entries);
    this.simulation.core.history = this.history;
  }

  private finishMove(earlier: readonly HistoryEvent[], used: readonly string[]): Position {
    const { simulation, entries, waiting } = this;
    // No spec reads the commands on messages, and without them most moves leave the history as it was.
    const added = this.history.filter((event) => event.type !== 'command' || !('message' in event.command));
    const history = added.length > 0 ? earlier.concat(added) : earlier;
    const canWait = this.isDueBy(this.rules.untilUs);
    const hasJustCompleted = history.findLast(isCompletion)?.at === simulation.now;
    simulation.nodes.lists.markAllShared();
    return { state: simulation.core.state, history, entries, waiting, used, canWait, hasJustCompleted };
  }

  private isDueBy(at: number): boolean {
    return (this.simulation.nextAt() ?? Number.POSITIVE_INFINITY) <= at + INSTANT_US;
  }

  private apply(command: Command, at?: number): void {
    const rejection = this.simulation.apply(command, at);
    if (rejection !== null) throw new SimulationError(rejection);
    this.observer?.(this.simulation.view(), command);
  }

  private remove(verb: 'drop' | 'release', message: WaitingMessage, at?: number): void {
    this.waiting = this.waiting.filter((other) => other.sent.id !== message.sent.id);
    this.apply({ verb, message: toRef(message.sent) }, at);
  }

  private runNextEvent(): void {
    if (this.entries.length > MAX_ENTRIES_PER_MOVE)
      throw new SimulationError('A move never comes to rest. Add the messages that repeat to `holds`.');
    this.simulation.next();
    this.observer?.(this.simulation.view(), null);
  }

  /** Passes over timers whose only result is traffic that delivers itself. */
  private wait(): void {
    while (this.history.length === 0 && this.isDueBy(this.rules.untilUs)) {
      this.runNextEvent();
      this.settle();
    }
  }

  /** Runs all that is due now, and holds each new message before it can arrive. */
  private settle(): void {
    for (this.holdNewMessages(); this.isDueBy(this.simulation.now); this.holdNewMessages())
      this.runNextEvent();
  }

  private holdNewMessages(): void {
    const { core } = this.simulation;
    while (this.inspectedCount < this.entries.length) {
      const sent = this.entries[this.inspectedCount++] as Entry;
      if (sent.type !== 'sent' || !this.rules.holds.some((filter) => matchesFilter(filter, sent))) continue;
      const { from, to, kind } = sent;
      if (core.link(core.indexOf(from), core.indexOf(to))?.cut) continue;
      if (this.rules.keepsLatest?.includes(kind)) {
        const older = this.waiting.find((other) => matchesFilter(sent, other.sent));
        if (older) this.remove('drop', older);
      }
      this.waiting = [...this.waiting, toWaitingMessage(sent)];
      this.apply({ verb: 'hold', message: toRef(sent) });
    }
  }
}
