/** Plays and seeks a recorded run. Independent of React. */

export { animationTicker, nullTicker, type Ticker } from './frame-loop';
export { Player, type PlayerOptions, type PlayerState } from './player';
export { EFFECT_MS } from './time-scale';
