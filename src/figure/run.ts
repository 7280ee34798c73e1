/**
 * What a figure needs of a run, and all that it may know of one. The player satisfies it; so can a fixture.
 * Views read it through `useRun`, commands go back through `act`, and nothing else crosses this line.
 */

import { createContext, useContext, useSyncExternalStore } from 'react';
import type { Gauge, LaneWords, MergedLog, Statechart } from '#/protocols';
import type { Scalar } from '#/scenario/knobs';
import type { Metrics } from '#/scenario/metrics/series';
import type { Result } from '#/scenario/result';
import type { Action, Scenario } from '#/scenario/schema/scenario';
import type { Branch, Command, Entry, Json, LinkView, Micros, NodeId, OperationRecord, View } from '#/sim';
import type { MeasuredAt } from './charts/measures';
import type { Judges } from './panels/consistency/judges';
import type { TrustFacts } from './panels/fuzz-report/facts';
import type { Stamping } from './timeline/stamps/stamping';

/** What is selected; the same in every view of a run. */
export type Selected =
  | { readonly on: 'entry'; readonly id: number }
  | { readonly on: 'node'; readonly id: NodeId }
  | { readonly on: 'link'; readonly link: Pick<LinkView, 'from' | 'to'> }
  /** A message by the entry that put it on its link. */
  | { readonly on: 'message'; readonly entry: number }
  | null;

export interface RunState {
  readonly mode: 'paused' | 'playing' | 'seeking' | 'at a beat';
  readonly branch: number;
  /** The position shown: after this many events. */
  readonly index: number;
  /** The cursor when it last rested or passed an event, in virtual microseconds. */
  readonly at: Micros;
  readonly frontier: number;
  readonly over: boolean;
  readonly speed: number;
  readonly selection: Selected;
  readonly canUndo: boolean;
  readonly canRedo: boolean;
  readonly beat: number | null;
  readonly refused: string | null;
  /** Why the engine could not go on from here, where that is no end of the run. */
  readonly stopped?: string | null;
  /** What a painter failed on; null or absent where none did. */
  readonly fault?: unknown;
  readonly run: number;
  /** Where a long run is being taken; null or absent when it is there. */
  readonly towards?: Micros | null;
  /** Whether what counts its load is there. */
  readonly measured?: boolean;
  /** Whether the cursor is at the last moment worth watching. */
  readonly ended: boolean;
  /** Whether somebody has moved time or done something, since the figure opened. */
  readonly begun: boolean;
  /** What the run had come to before a knob was set anew. */
  readonly before: string | null;
  /** How many things done by hand no longer fitted the run as it is set now. */
  readonly leftOut: number;
  /** Whether the knob that was set last made no difference to the run; a sentence where it is known what would help. */
  readonly unchanged: boolean | string;
}

/** How a run is watched: time axes and playing go by it. See `player/film`. */
export interface Film {
  readonly pieces: readonly {
    readonly from: Micros;
    readonly to: Micros;
    readonly fromMs: number;
    readonly toMs: number;
    /** Nothing happens in it, and most of it is left out: a zigzag on the axis. */
    readonly folded: boolean;
  }[];
  readonly end: Micros;
  readonly lengthMs: number;
  readonly msAt: (at: Micros) => number;
  readonly timeAt: (ms: number) => Micros;
}

/** Ids of entries that could have influenced the selected one, and that it could have influenced. */
export interface Cones {
  readonly past: ReadonlySet<number>;
  readonly future: ReadonlySet<number>;
}

export interface Run {
  readonly scenario: Scenario;
  readonly store: { getState(): RunState; subscribe(listener: () => void): () => void };
  /** The moving cursor, in virtual microseconds; not a whole number while playing. */
  now(): Micros;
  view(): View;
  /** The entries up to the cursor, of a long run its last: see `entryOf`. The same array as long as the position is the same. */
  trace(): readonly Entry[];
  /**
   * Of all entries from the beginning those that tell what was done and whether nodes were up: a long run keeps only
   * the end of its trace. The same array as long as there are no more.
   */
  landmarks?(): readonly Entry[];
  operations(): readonly OperationRecord[];
  /** Called on each frame while playing and after each jump; returns how to stop. */
  onPaint(painter: (at: Micros) => void): () => void;
  setVisible(visible: boolean): void;
  play(): void;
  pause(): void;
  toggle(): void;
  step(events?: number): void;
  back(events?: number): void;
  start(): void;
  runUntil(stop: 'delivery' | 'time-out' | 'state change' | 'end'): void;
  /** On to the next beat of the story, at playing speed; with `jump` at once. */
  nextBeat(jump?: boolean): void;
  toBeat(beat: number): void;
  setSpeed(speed: number): void;
  seek(at: Micros, dragging?: boolean): void;
  settled(): void;
  select(selection: Selected): void;
  /** Goes to the moment of an entry and selects it. */
  visit(id: number): void;
  /** Does something at the cursor; the reason why not, or null. */
  act(command: Command): string | null;
  undo(): void;
  redo(): void;
  /** Back to the opening, with nothing done to it; knobs stay. */
  reset(): void;
  /** As the scenario has it: nothing set, nothing done. */
  restore(): void;
  /** Where a knob stands, by its id. */
  knob(id: string): Scalar;
  /** Sets knobs for the whole run; the reason why not, or null. `dragging`: one of them is still in somebody's hand. */
  set(knobs: Readonly<Record<string, Scalar>>, dragging?: boolean): string | null;
  /** Does what a button of the scenario says, and plays on; the reason why not, or null. */
  press(action: Action): string | null;
  /** Why a button would change nothing at the cursor, or null. */
  refusalOf(action: Action): string | null;
  /** Why a command would have no effect at the cursor, or null. */
  refusal(command: Command): string | null;
  /** Whether a promise of the protocol holds at the cursor; null where it promises nothing of that name. */
  promise(name: string): boolean | null;
  /** Whether the run is taken anew so soon that a knob can be dragged and followed. */
  isQuick(): boolean;
  /** How the run is watched; the same object as long as what happens in it is the same. */
  film(): Film;
  /** What the run has come to at the cursor, in a sentence; null where nobody tells. */
  result(counted?: boolean): Result | null;
  /** What a message says in a few words, such as "charge 10"; null where its kind says enough. */
  token(message: { readonly kind: string; readonly body: Json }): string | null;
  /** The times of a story's beats in this run; null for one it never comes to. */
  beatTimes(): readonly (Micros | null)[];
  cones(): Cones | null;
  readonly branches: readonly Branch[];
  showBranch(branch: number): void;
  /** The same recording on another branch, for looking at beside this one; it keeps to nobody's cursor by itself. */
  glimpse(branch: number): Glimpse;
  /** The first happening of this run that is not one of the other, as far as both are shown. */
  parting(other: Run): { readonly left: Entry | null; readonly right: Entry | null } | null;
  /** The time the time bar spans: what has been run, or the scenario's bound where that is near. */
  span(): Micros;
  /** How full a node with workers is now; null where it has none. */
  gauge?(node: NodeId): Gauge | null;
  /** The state machines that its nodes may hold; drawn while they are in use. */
  readonly statecharts?: readonly Statechart[];
  /** The logs of its nodes in one list, as far as the cursor; null where nobody merges them. */
  merged?(): MergedLog | null;
  /** What its protocol says on the lanes of nodes. */
  readonly laneWords?: LaneWords;
  /** Whether its load is counted: its nodes have workers. */
  readonly metered?: boolean;
  /** The load of the shown branch, as far as its stretches are over; null as long as nothing is counted. */
  metrics?(): Metrics | null;
  /** What is measured of a load, by its one definition; fetched when a chart asks for it. */
  measuring?(): Promise<{ readonly measured: MeasuredAt }>;
  /** Finds the verdicts on this run; null where its operations are not the history of an object. */
  readonly judges?: (() => Promise<Judges>) | null;
  /** Stamps the events of this run with whatever clock is asked for. */
  stamps?(): Promise<Stamping>;
  /** What its model leaves out and is held to; fetched when somebody asks. */
  trust?(): Promise<TrustFacts>;
  readonly speeds: readonly { readonly words: string; readonly factor: number }[];
}

/** A second look at a recording, which follows another cursor. */
export interface Glimpse extends Run {
  follow(at: Micros): void;
  destroy(): void;
}

/** An entry of a trace by its id; undefined where it is before what is kept, or still to come. */
export const entryOf = (trace: readonly Entry[], id: number): Entry | undefined =>
  trace[id - (trace[0]?.id ?? 0)];

/** How many entries the run has had at the end of a trace. */
export const entriesTo = (trace: readonly Entry[]): number => (trace[0]?.id ?? 0) + trace.length;

const RunContext = createContext<Run | null>(null);
export const RunProvider = RunContext.Provider;

/** The run of the figure around this component. */
export function useRun(): Run {
  const run = useContext(RunContext);
  if (!run) throw new Error('This view stands outside a figure: wrap it in a RunProvider.');
  return run;
}

/** Re-renders when what `pick` takes from the state changes; never once a frame. */
export function useRunState<T>(pick: (state: RunState) => T): T {
  return useStateOf(useRun(), pick);
}

/**
 * Whether the load of the run has been counted, for `result`. A server counts none, and the first render of what it drew
 * must say the same, also where the counts have come meanwhile.
 */
export function useCounted(): boolean {
  const { store } = useRun();
  return useSyncExternalStore(
    store.subscribe,
    () => store.getState().measured ?? false,
    () => false,
  );
}

/** The same for a run that is not the one around this component, as a twin's. */
export function useStateOf<T>({ store }: Run, pick: (state: RunState) => T): T {
  return useSyncExternalStore(
    store.subscribe,
    () => pick(store.getState()),
    () => pick(store.getState()),
  );
}
