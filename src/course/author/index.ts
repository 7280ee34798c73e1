/** The few words in which scenarios and lessons are written. Each gives plain data, which the schemas check. */

export type { ScriptItem, World } from '../schema/lesson';
export { adapt } from './adapt';
export { numbers, run } from './checks';
export { claim, row } from './claims';
export {
  crash,
  cut,
  delay,
  drop,
  duplicate,
  invoke,
  mend,
  message,
  pause,
  restart,
  resume,
  rule,
  set,
} from './commands';
export { faults, toMessages, toNodes } from './faults';
export { drawn } from './history';
export {
  choice,
  clockOf,
  duplicates,
  latency,
  lengthOf,
  loss,
  param,
  range,
  slider,
  startOf,
  toggle,
} from './knobs';
export { link, steady, ways } from './links';
export { ask, decoy, event, maybe, option, tuned } from './questions';
export { lasting, lose, onItsWay } from './script';
export { compare, step, tell } from './story';
export { ms, second } from './units';
