/** What a protocol gives the engine and the figure: its module, specs, displays, labels and meter. */

export type {
  Card,
  CellsView,
  ClockView,
  Display,
  DisplayRun,
  Field,
  GlyphName,
  Grid,
  Item,
  ItemStatus,
  ListView,
  MeterView,
  Panel,
  ShelfView,
  StateView,
  Thing,
  UnitsView,
} from './display';
export type { Labels, LaneLabels, Topic } from './labels';
export type { LoadListener, Meter } from './meter';
export type { ProtocolModule } from './module';
export type {
  Mark,
  NodePlace,
  Point,
  Scene,
  SceneRun,
  SceneTone,
  Strip,
  Token,
  Tone,
} from './scene';
export { STAGE_SIZES } from './scene';
export type {
  ChartSeries,
  Harm,
  LoadMetrics,
  RequestCounts,
  RunChart,
  RunSnapshot,
  Spec,
  SpecProperty,
  Subject,
  Violation,
} from './spec';
export type { MachineInstance, Statechart, StateGraph, Transition } from './statechart';
