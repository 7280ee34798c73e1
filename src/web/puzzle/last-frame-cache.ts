/** Simulates a slider's stops ahead of the learner. Under heavy traffic, one run takes several frames to simulate. */

import type { RunSetup } from '#/course/puzzles/live';
import type { ProtocolModule } from '#/engine/contracts';
import type { Micros } from '#/engine/sim';
import type { Player } from '#/web/player';
import { createTimedPlayer, seekAtOnce } from './create-timed-player';

/** A recorded event takes about 1 kB at most. The cache may exceed this by one run. */
const MAX_CACHED_EVENTS = 100_000;
/** Less than a millisecond on a laptop. */
const EVENTS_PER_STEP = 50;

/** The run that one position of a slider shows. */
export interface SliderStop {
  /** Equal only for equal runs. */
  readonly id: string;
  /** The time of the last frame, or null for the end of the run. */
  readonly stopUs: Micros | null;
  getSetup(): RunSetup;
}

interface CachedRun {
  readonly player: Player;
  readonly endUs: Micros;
  /** True once the player has been moved to `endUs`, after which a stage may be using it. */
  isReady: boolean;
}

/** Holds paused players of one puzzle, each at its last frame. */
export class LastFrameCache {
  private runs = new Map<string, CachedRun>();
  private stops: readonly SliderStop[] = [];

  constructor(
    private readonly module: ProtocolModule,
    private readonly maxEvents = MAX_CACHED_EVENTS,
  ) {}

  /**
   * Returns a player at a stop's last frame, and simulates whatever `prepare` hasn't yet.
   * @throws {SimulationError} If the stop's variant is invalid.
   */
  getPlayer(stop: SliderStop): Player {
    const run = this.getRun(stop);
    if (!run.isReady) seekAtOnce(run.player, run.endUs);
    run.isReady = true;
    return run.player;
  }

  /** Sets the stops to cache, the likeliest first. Frees all other runs, and those that exceed the limit. */
  retain(stops: readonly SliderStop[]): void {
    const runs = new Map<string, CachedRun>();
    let events = 0;
    for (const { id } of stops) {
      const run = this.runs.get(id);
      if (!run || runs.has(id) || events >= this.maxEvents) continue;
      runs.set(id, run);
      events += run.player.recording.frontier();
    }
    this.runs = runs;
    this.stops = stops;
  }

  /**
   * Prepares the retained stops in order, one step per iteration.
   * @param isAnimating Leaves out the steps that can't be divided, and may take longer than a frame.
   */
  *prepare(isAnimating: boolean): Generator<void> {
    // Without a meter, a new player simulates its whole run at once to fit its time scale.
    if (isAnimating && !this.module.meter) return;
    let events = 0;
    for (const stop of this.stops) {
      const { player, endUs } = this.getRun(stop);
      yield;
      while (player.recording.hasEventsDueBy(endUs)) {
        player.recording.advance(endUs, EVENTS_PER_STEP);
        yield;
      }
      // The player caches its result, which may simulate a repaired copy of the run.
      if (!isAnimating) this.getPlayer(stop).result(false);
      this.retain(this.stops);
      events += player.recording.frontier();
      if (events >= this.maxEvents) return;
      yield;
    }
  }

  private getRun({ id, stopUs, getSetup }: SliderStop): CachedRun {
    const cached = this.runs.get(id);
    if (cached && !isRewound(cached)) return cached;
    const player = createTimedPlayer(getSetup(), this.module, 0);
    const { end } = player.timeScale();
    const run = { player, endUs: Math.min(stopUs ?? end, end), isReady: false };
    if (this.stops.some((stop) => stop.id === id)) this.runs.set(id, run);
    return run;
  }
}

/** Whether the learner has played a run again. Moving its player back to the end would interrupt them. */
const isRewound = ({ player, endUs, isReady }: CachedRun): boolean =>
  isReady && player.now() < endUs && !player.store.getState().hasEnded;
