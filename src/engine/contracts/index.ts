/** What a protocol gives the engine and the figure: its module, specs, displays, labels and meter. */

export type { Display, DisplayRun, GlyphName, SceneTone, Tone } from './display';
export type { Labels, LaneLabels } from './labels';
export type { LoadListener, Meter } from './meter';
export type { ProtocolModule } from './module';
export type { Mark, Mood, NodePlace, Point, Scene, SceneRun, Strip, Token } from './scene';
export { STAGE_SIZES } from './scene';
export type {
  Harm,
  LoadMetrics,
  RequestCounts,
  RunSnapshot,
  Spec,
  SpecProperty,
  Subject,
  Violation,
} from './spec';
export type { MachineInstance, Statechart, StateGraph, Transition } from './statechart';
