/** Consistency checkers: pure functions from a history to a verdict and an explanation. */

export { checkHistory } from './check-history';
export type { Budget, CheckOptions, CheckResult, CheckVerdict } from './check-result';
export { DEFAULT_BUDGET } from './check-result';
export { anomalies, examples } from './examples';
export {
  getConditions,
  getImpliedModels,
  implications,
} from './lattice';
export { isLinearizable } from './linearizable/check-linearizable';
export { type ModelName, modelNames, type ObjectName, objectNames } from './names';
export { findHistoryError, getSequentialObject, jsonEquals } from './object-specs';
export { getInitialValue, type History, type HistoryOperation, isOk, isOpen } from './operation-history';
