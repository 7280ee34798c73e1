/** What is known of the run that is shown beyond its cursor: how it is watched, where that ends, and what each moment has come to. */

import { firstFits } from '#/course/verify/first-fits';
import { type Result, resultAt } from '#/scenario/result';
import type { Micros } from '#/sim';
import { type Entry, find } from '#/sim';
import { type Ahead, lookAhead } from './ahead';
import { type Film, filmOf, linear } from './film';
import type { PlayerOptions } from './options';
import { Viewer } from './viewer';

/** Where a scenario's data come as they were written, without what its schema adds. */
const USUAL_PACE = 100_000;

interface Known {
  readonly key: string;
  readonly ahead: Ahead | null;
  readonly film: Film;
  /** For each beat of the story the position it is at; none where the run never comes to it. */
  readonly beats: readonly (number | null)[];
  /** Of a run too long to look ahead in: the beats' entries, once somebody has asked for the story. */
  readonly far?: readonly (Entry | null)[];
}

export abstract class Filmed extends Viewer {
  private known: Known | null = null;
  private said: { readonly key: string; readonly result: Result | null } | null = null;
  /** The film of twins, who are watched together. */
  shared: Film | null = null;

  constructor(options: PlayerOptions) {
    super(options);
    // What is drawn to a size in time, such as a clock's error, goes by how fast this run is watched.
    const { end, lengthMs } = this.look(0).film;
    const pace = Math.max(100, Math.round((end * 1_000) / lengthMs));
    this.scenario = { ...this.scenario, pace };
  }

  private get shown(): Known {
    const { branch, run } = this.store.getState();
    const { steps } = this.recording.branch(branch);
    const key = `${run}:${branch}:${steps.length}`;
    if (this.known?.key !== key) this.known = { key, ...this.look(branch) };
    return this.known;
  }

  private look(branch: number): Omit<Known, 'key'> {
    const { scenario, module } = this;
    const { steps } = this.recording.branch(branch);
    // Load is counted over the whole time, and its runs are too long to look at twice.
    const ahead = module.meter ? null : lookAhead(scenario, module, this.recording.config, steps);
    if (!ahead) {
      const { atUs } = scenario.stop;
      const plainMs = (atUs * 1_000) / (scenario.pace ?? USUAL_PACE);
      return { ahead, film: linear(atUs, plainMs), beats: [] };
    }
    const film = filmOf({
      traces: [ahead.trace],
      end: ahead.end,
      folds: scenario.fold !== false,
      isRoutine: module.routine ?? (() => false),
    });
    return {
      ahead,
      film,
      beats: (this.options.beats ?? []).map(({ until }) => find(until, ahead.trace)?.event ?? null),
    };
  }

  /** How this run is watched; the same object as long as what happens in it is the same. */
  film(): Film {
    return this.shared ?? this.shown.film;
  }

  /** The whole run, where it is short enough to be looked at; never for drawing what is still to come. */
  ahead(): Ahead | null {
    return this.shown.ahead;
  }

  isAtEnd(): boolean {
    return this.cursor >= this.film().end;
  }

  /** The times of the story's beats in this run, of those that it comes to. */
  beatTimes(): readonly (Micros | null)[] {
    const { ahead, beats, far } = this.shown;
    if (far) return far.map((entry) => entry?.at ?? null);
    return beats.map((event) => ahead?.trace.find((entry) => entry.event === event)?.at ?? null);
  }

  /** The position at which a beat of the story is; null where there is none, or the run never comes to it. */
  protected positionOf(beat: number): number | null {
    const { shown } = this;
    // A run too long to look ahead in is run as far as its last beat, once somebody asks for the story.
    if (!shown.ahead && !shown.far && this.options.beats) {
      const { scenario, module, options } = this;
      const patterns = (options.beats ?? []).map(({ until }) => until);
      const far = firstFits({ scenario, module }, options.variant ?? {}, patterns);
      this.known = { ...shown, far, beats: far.map((entry) => entry?.event ?? null) };
    }
    return this.shown.beats[beat] ?? null;
  }

  /** Which beat of the story a position has come to; −1 before the first, null where none is told. */
  protected beatAt(index: number): number | null {
    if (!this.options.beats) return null;
    return this.shown.beats.findLastIndex((event) => event !== null && event <= index);
  }

  /** What the run has come to at the cursor; null where nobody tells. With `counted` false, as before its load is counted. */
  result(counted = true): Result | null {
    const { run, branch, index, measured } = this.store.getState();
    const metrics = counted ? this.metrics() : null;
    const key = `${run}:${branch}:${index}:${counted && measured}:${metrics?.stretches.length}`;
    if (this.said?.key !== key) {
      const seen = { view: this.view(), operations: this.operations(), metrics };
      this.said = { key, result: resultAt(this.scenario, this.module, seen) };
    }
    return this.said.result;
  }
}
