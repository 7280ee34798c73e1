/** The authoring API for scenarios and lessons. Every builder returns plain data, which the schemas validate. */

export { range as listSteps } from 'd3-array';
export * from '#/engine/scenario/builders';
export { numbers, run } from './checks';
export { claim, registerHistory } from './claims';
export { definePlayground } from './playground';
export {
  allOf,
  anyOf,
  breaks,
  definePuzzles,
  defineTimeline,
  disturbed,
  goal,
  keyMoment,
  not,
  now,
  say,
  sayMissed,
  sayTiming,
  sliderChoice,
  used,
  withoutNodes,
} from './puzzles';
export { answer, ask, exhibit, option, possibility } from './questions';
