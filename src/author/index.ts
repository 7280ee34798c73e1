/** The few words in which scenarios and lessons are written. Each gives plain data, which the schemas check. */

export { numbers, run } from './checks';
export { claim } from './claims';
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
export { ask, challenge, maybe, option } from './questions';
export { lasting, lose, onItsWay } from './script';
export { compare, step, story } from './story';
export { ms, second } from './units';
