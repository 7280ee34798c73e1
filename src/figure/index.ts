/** Views of a run at a moment. They read a run through one interface and send commands back through it. */

export { LaterLaneChart } from './charts/LaterCharts';
export { SmallChart, type SmallLine } from './charts/SmallChart';
export { Actions } from './controls/Actions';
export { InFlight } from './controls/InFlight';
export { IdleProvider, type IdleSource, type IdleWord, idleText } from './controls/idle';
export { KnobFields } from './controls/KnobFields';
export { PartitionForm } from './controls/PartitionForm';
export type { Waits } from './controls/PlayRow';
export { type FigurePart, figureParts } from './drawer-parts';
export { Figure, type FigureProps } from './Figure';
export { branchName } from './format/branch-name';
export { commandWords } from './format/command-words';
export { clause, knownWords, seenWords, sentence } from './format/sentence';
export { timeText } from './format/time';
export { later } from './later';
export { Network } from './network/Network';
export { stillSize } from './network/size';
export { stillOf } from './network/still';
export { Comparison, type ComparisonProps } from './panels/Comparison';
export { modelWords, verdictWords } from './panels/consistency/models';
export { VerdictMark } from './panels/consistency/VerdictMark';
export { TrustStampProvider } from './panels/fuzz-report/stamp';
export { Inspector } from './panels/inspector/Inspector';
export { StillLogs, type StillLogsProps } from './panels/StillLogs';
export { ToneSign } from './panels/ToneSign';
export { type Glimpse, type Run, RunProvider, type RunState, useRun, useRunState, useStateOf } from './run';
export type { Share } from './ShareMenu';
export {
  HistoryPicture,
  type HistoryPictureProps,
  type OperationMark,
} from './timeline/history/HistoryPicture';
export { HistoryTable, type HistoryTableProps } from './timeline/history/HistoryTable';
export { endingWords, operationWords } from './timeline/history/words';
export { useTimeAxis } from './timeline/lanes/AxisPicture';
export { Lanes, type LanesProps } from './timeline/lanes/Lanes';
export { LanesPicture } from './timeline/lanes/LanesPicture';
export { TimeAxis } from './timeline/lanes/TimeAxis';
export { Tape } from './timeline/tape/Tape';
export { TimeFrame } from './timeline/tape/TimeFrame';
export { useSeen } from './use-seen';
