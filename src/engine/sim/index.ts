/** The deterministic simulator: virtual time, networking, faults, traces and replay. Depends on no other layer. */

export { getClockReadings } from './clocks/clock-readings';
export {
  type HybridTimestamp,
  hybridClock,
  type LogicalClock,
  lamportClock,
  type VectorTimestamp,
  vectorClock,
} from './clocks/logical-clocks';
export * from './config';
export { SimulationError, SizeLimitError } from './errors';
export * from './faults/command';
export * from './faults/fault-table';
export { type Latency, sampleLatency } from './faults/latency';
export { MAX_TIME_US, validateClock, validateLinkRules } from './faults/validation';
export { type CommandNames, formatTarget } from './faults/wording';
export {
  editDistance,
  formatSuggestion,
} from './name-suggestion';
export * from './protocol';
export { Recording, type RunInput } from './replay/recording';
export { createLiveView } from './runtime/live-view';
export { type RunCheckpoint, Simulation } from './runtime/simulation';
export { findPredecessors } from './trace/causality';
export { formatDigest, hashCodeUnits } from './trace/digest';
export type {
  Entry,
  EntryOf,
  EntryType,
  MessageName,
  Observation,
  Outcome,
} from './trace/entry';
export type { FaultPeriod } from './trace/fault-periods';
export { extractOperations, type OperationRecord } from './trace/operations';
export { countMatches, findMatch, matchesPattern, type Pattern } from './trace/pattern';
export {
  type Effect,
  extractHistory,
  type HistoryEvent,
  type RequestRecord,
  type RunHistory,
} from './trace/run-history';
export { ChoiceGraph, type Edge, type HistoryScope } from './untimed/choice-graph';
export {
  type Choice,
  type HandlerStats,
  UntimedSimulation,
} from './untimed/untimed-simulation';
export { canonicalJson, clonePlain, type Json, type Micros, type NodeId, nodeId } from './values';
export {
  isBalanced,
  type LinkView,
  type MessageView,
  type NodeView,
  type View,
} from './view';
