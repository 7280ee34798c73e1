import type { ProtocolModule, Scene } from '#/engine/contracts';
import type { Metrics } from '#/engine/metrics/buckets';
import { getScene, toSteadyScenario } from '#/engine/presentation/scenes';
import type { Scalar } from '#/engine/scenario/knobs';
import type { PlaygroundScenario } from '#/engine/scenario/playground-scenario';
import type { Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { buildInteractiveConfig, getTimeLimit } from '#/engine/scenario/time-limit';
import { DEFAULT_TIME_LIMIT_US, type Micros, type RunInput } from '#/engine/sim';
import type { attachMetrics } from './attach-metrics';
import type { Ticker } from './frame-loop';
import { PlayerRecording } from './player-recording';
import type { PlayerStore } from './store';

export interface PlayerOptions {
  readonly scenario: Scenario;
  /** The scenario extended with the playground's extra knobs and faults. */
  readonly playground?: PlaygroundScenario;
  readonly module: ProtocolModule;
  readonly variant?: Variant;
  /** Commands to replay, for example from a share link. */
  readonly steps?: readonly RunInput[];
  /** The initial cursor position. Defaults to the scenario's. */
  readonly opening?: { readonly atUs: Micros } | { readonly index: number; readonly at?: Micros };
  readonly ticker: Ticker;
  /** A long trace is truncated to between this many entries and twice as many. */
  readonly traceWindow?: number;
  /** False if no previous try is shown, which saves judging each try at its end. */
  readonly recordsTries?: boolean;
  /** Makes the metrics available at once, for a caller that has loaded their code anyway. */
  readonly attachMetrics?: typeof attachMetrics;
}

export type KnobValues = Readonly<Record<string, Scalar>>;

export interface Position {
  readonly index: number;
  readonly at: Micros;
}

/** Larger than the trace of any lesson's run. */
const DEFAULT_TRACE_WINDOW = 40_000;
/** Enough to fill the timeline of an endless run. */
const ENDLESS_TRACE_WINDOW = 3_000;

/** The inputs and output of a player: a scenario, the user's changes to it, and the resulting recording. */
export class Session {
  readonly scenario: Scenario;
  readonly module: ProtocolModule;
  readonly scene: Scene;
  recording: PlayerRecording;
  /** The knobs that the user has set, by id. */
  knobs: KnobValues = {};
  /** Null until `metricsLoaded` resolves, and for protocols without a meter. */
  metricsAt: ((at: Micros) => Metrics) | null = null;
  metricsLoaded: Promise<void> | null = null;

  constructor(
    readonly options: PlayerOptions,
    private readonly store: PlayerStore,
  ) {
    const scenario = options.playground?.scenario ?? options.scenario;
    this.scenario = options.variant?.isSteady ? toSteadyScenario(scenario) : scenario;
    this.scene = getScene(scenario, options.module);
    this.module = options.module;
    this.recording = this.createRecording(options.steps ?? [], 0);
  }

  get isEndless(): boolean {
    return this.scenario.runLength === 'endless';
  }

  /** An endless run has no load metrics, because they would grow for ever. */
  get isMetered(): boolean {
    return this.module.meter !== undefined && !this.isEndless;
  }

  /** The variant from the options, with the user's knobs applied. */
  get variant(): Variant {
    const { variant = {}, playground } = this.options;
    if (Object.keys(this.knobs).length === 0) return variant;
    const merged = { ...variant, knobs: { ...variant.knobs, ...this.knobs } };
    return playground ? playground.toBaseVariant(merged) : merged;
  }

  /** Replaces the recording with a new one for the current knobs. */
  restart(steps: readonly RunInput[] = []): void {
    this.recording = this.createRecording(steps, this.recording.revision + 1);
    this.store.update({
      revision: this.recording.revision,
      index: 0,
      at: 0,
      selectedEntryId: null,
      rejection: null,
      paintError: null,
      hasMetrics: this.metricsAt !== null,
    });
  }

  /** Returns the time at which the run stops at the latest. */
  timeLimit(): Micros {
    if (this.isEndless) return DEFAULT_TIME_LIMIT_US;
    return getTimeLimit(this.scenario, this.recording.plannedInputs());
  }

  /** Returns the last time that the cursor can reach, or null while the run goes on. */
  endTime(): Micros | null {
    const { recording, scenario } = this;
    if (recording.nextAt() !== null) return null;
    const lastEventAt = recording.frontierTime();
    if (recording.getError() !== null) return lastEventAt;
    // Time passes in an endless run even if nothing happens.
    if (this.isEndless) return null;
    return Math.min(this.timeLimit(), lastEventAt + scenario.playbackUsPerSecond);
  }

  private createRecording(steps: readonly RunInput[], revision: number): PlayerRecording {
    const {
      scenario,
      module,
      traceWindow = this.isEndless && !this.module.meter ? ENDLESS_TRACE_WINDOW : DEFAULT_TRACE_WINDOW,
    } = this.options;
    const config = buildInteractiveConfig(scenario, module, this.variant);
    const recording = new PlayerRecording(config, module.protocol, { steps, revision, window: traceWindow });
    if (this.isMetered) this.metricsLoaded = this.loadMetrics(recording);
    return recording;
  }

  private async loadMetrics(recording: PlayerRecording): Promise<void> {
    this.metricsAt = null;
    let attach = this.options.attachMetrics;
    if (!attach) {
      // Waits even if the code is there, so that the first render has no metrics on either the server or the client.
      attach = (await import('./attach-metrics')).attachMetrics;
      if (this.recording !== recording) return;
    }
    this.metricsAt = attach(recording, this.module, this.scenario);
    this.store.update({ hasMetrics: this.metricsAt !== null });
  }
}
