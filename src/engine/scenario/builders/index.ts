/** Builders for scenarios. Each returns plain data, which the scenario schema validates. */

export { ms, second } from '#/engine/units';
export { adapt, defineScenario } from './adapt-scenario';
export type { ScriptItem, Variant } from './authored';
export {
  bothWays,
  constantLatency,
  crash,
  cut,
  delay,
  drop,
  duplicate,
  heal,
  inFlight,
  invoke,
  link,
  lose,
  message,
  pause,
  restart,
  resume,
  rule,
  set,
  timedFault,
} from './commands';
export {
  choice,
  clockOffsetOf,
  duplicates,
  durationOf,
  latency,
  loss,
  param,
  range,
  slider,
  startOf,
  toChoiceOptions,
  toggle,
} from './knobs';
