/** What a protocol gives the engine and the stage: its module, specs, scenes, labels and meter. */

export type { Labels, LaneLabels } from './labels';
export type { LoadListener, Meter } from './meter';
export type { ProtocolModule } from './module';
export type {
  GlyphName,
  Mark,
  Mood,
  NodePlace,
  Point,
  RunAtCursor,
  Scene,
  SceneRun,
  SceneTone,
  Token,
  Tone,
} from './scene';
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
