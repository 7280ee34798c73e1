/** What every view of a run shares: one cursor, one selection, one mode. */

import type { LinkRef, Micros, NodeId } from '#/sim';
import type { Mode } from './playback';

export type Selection =
  | { readonly on: 'entry'; readonly id: number }
  | { readonly on: 'node'; readonly id: NodeId }
  | { readonly on: 'link'; readonly link: LinkRef }
  /** A message by the entry that put it on its link. */
  | { readonly on: 'message'; readonly entry: number }
  | null;

export interface Speed {
  readonly words: string;
  readonly factor: number;
}

export const SPEEDS: readonly Speed[] = [
  { words: 'very slow', factor: 0.25 },
  { words: 'slow', factor: 0.5 },
  { words: 'normal', factor: 1 },
  { words: 'fast', factor: 2 },
  { words: 'very fast', factor: 5 },
];
export const NORMAL_SPEED = 2;

export interface PlayerState {
  readonly mode: Mode;
  readonly branch: number;
  /** The position of the run that is shown: after this many events. */
  readonly index: number;
  /** The cursor in virtual time when it last came to rest or passed an event; `now()` is the moving one. */
  readonly at: Micros;
  /** How far this branch has been run. */
  readonly frontier: number;
  /** True when nothing can happen after the frontier. */
  readonly over: boolean;
  /** Index into SPEEDS. */
  readonly speed: number;
  readonly selection: Selection;
  readonly canUndo: boolean;
  readonly canRedo: boolean;
  /** The beat the story stands at, from 0; −1 before the first, null when no story is told. */
  readonly beat: number | null;
  /** Why the last thing asked for had no effect; cleared by the next. */
  readonly refused: string | null;
  /** Why the engine could not go on from here, where that is no end of the run. */
  readonly stopped: string | null;
  /** What a painter failed on; null where none did. */
  readonly fault: unknown;
  /** Counts resets: a new number is a new recording. */
  readonly run: number;
  /** Where the run is being taken, when that is too far for one frame; null once it is there. */
  readonly towards: Micros | null;
  /** Whether there are metrics, which are fetched late. */
  readonly measured: boolean;
  /** Whether the cursor is at the last moment worth watching. */
  readonly ended: boolean;
  /** Whether somebody has moved time or done something, since the figure opened. */
  readonly begun: boolean;
  /** What the run had come to before a knob was set anew; null where there was no such run. */
  readonly before: string | null;
  /** How many things done by hand no longer fitted the run as it is set now, and were left out. */
  readonly leftOut: number;
  /** Whether the run is the same with the knob that was set last as it was without; a sentence where more is known. */
  readonly unchanged: boolean | string;
}

export const atTheStart = (story: boolean): PlayerState => ({
  mode: 'paused',
  branch: 0,
  index: 0,
  at: 0,
  frontier: 0,
  over: false,
  speed: NORMAL_SPEED,
  selection: null,
  canUndo: false,
  canRedo: false,
  beat: story ? -1 : null,
  refused: null,
  stopped: null,
  fault: null,
  run: 0,
  towards: null,
  measured: false,
  ended: false,
  begun: false,
  before: null,
  leftOut: 0,
  unchanged: false,
});
