/** Plays, seeks and edits a recorded run. Independent of React. */

export { coalesceInputs } from './coalesce-inputs';
export { findStepBeforeCrash, isArmedCrash, isNodeStep, type NodeStep } from './crash-steps';
export { changesSameSetting, clearSettingsFrom, getLinkDelay, isSetting } from './fault-schedule';
export { animationTicker, nullTicker, type Ticker } from './frame-loop';
export { Player } from './player';
export { PlayerRecording } from './player-recording';
export type { CausalCones } from './run-reader';
export type { RunTimestamps } from './run-timestamps';
export { isTooLongToSave, loadSavedRun, type SavedRun, toSavedRun } from './saved-run';
export type { KnobValues, PlayerOptions } from './session';
export { createShareLink } from './share-link';
export { EFFECT_MS } from './stage-time-scale';
export { getPositionKey, type PlayerState, type Try } from './store';
export { getTryKey } from './tries';
