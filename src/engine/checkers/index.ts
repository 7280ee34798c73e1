/** Consistency checkers: pure functions from a history to a verdict and an explanation. */

export { checkHistory } from './check-history';
export type {
  /** @sideTools */
  Budget,
  /** @sideTools */
  CheckOptions,
  CheckResult,
  /** @sideTools */
  CheckVerdict,
} from './check-result';
export {
  /** @sideTools */
  DEFAULT_BUDGET,
} from './check-result';
export {
  /** @sideTools */
  anomalies,
  /** @sideTools */
  examples,
} from './examples';
export {
  /** @sideTools */
  getConditions,
  /** @sideTools */
  getImpliedModels,
  /** @sideTools */
  implications,
} from './lattice';
export {
  decideLinearizable,
  /** @sideTools */
  isLinearizable,
} from './linearizable/decide-linearizable';
export { type ModelName, modelNames, type ObjectName, objectNames } from './names';
export {
  /** @sideTools */
  findHistoryError,
  /** @sideTools */
  getSequentialObject,
  /** @sideTools */
  jsonEquals,
} from './object-specs';
export {
  /** @sideTools */
  getInitialValue,
  type History,
  type HistoryOperation,
  /** @sideTools */
  isOk,
  isOpen,
} from './operation-history';
export { checkSequential } from './weak-models/sequential';
