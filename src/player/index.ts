/** Playback: a mode, a cursor and a selection on a recording. No React. */

export { computeWholeRun } from './compute-run';
export type { Ticker } from './drive';
export type { Film, Piece } from './film';
export { type KeptRun, keptRunOf, replay } from './kept-run';
export { linkOf } from './link';
export type { PlayerOptions } from './options';
export { type Mode, playback } from './playback';
export { Player } from './player';
export { settled } from './settling';
export { NORMAL_SPEED, type PlayerState, type Selection, SPEEDS, type Speed } from './state';
export type { StopAt } from './stops';
export { frames, stillness } from './ticker';
export { Twin } from './twin';
