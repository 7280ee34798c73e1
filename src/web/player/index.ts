/** Plays, seeks and edits a recorded run. Independent of React. */

export { coalesceSteps } from './coalesce-steps';
export type { FailureTableOptions } from './compute-failures';
export { findStepBeforeCrash, isArmedCrash, isNodeStep, type NodeStep } from './crash-steps';
export { animationTicker, nullTicker, type Ticker } from './frame-loop';
export { isAtStop } from './narrator';
export { Player } from './player';
export { PlayerRecording } from './player-recording';
export type { Lookahead } from './run-preview';
export type { CausalCones } from './run-reader';
export type { RunTimestamps } from './run-timestamps';
export { isTooLongToSave, loadSavedRun, type SavedRun, toSavedRun } from './saved-run';
export type { KnobValues, PlayerOptions } from './session';
export { createShareLink } from './share-link';
export { EFFECT_MS } from './stage-time-scale';
export type { Painter, PlayedTry, PlayerState, Speed } from './store';
export { getPositionKey } from './store';
export type { TimeScale } from './time-scale';
export { getTryKey, type Tries } from './tries';
