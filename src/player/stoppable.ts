/**
 * A recording that a page can live with. What is done to it at a late moment waits until the run has come there, so that
 * a long run can be taken on a slice at a time. And its engine may stop: what a run runs into, such as a timer that fires
 * again and again at one instant, ends that branch where it is, with the engine's own sentence.
 */

import {
  type Acted,
  type Command,
  KernelError,
  type Micros,
  type Protocol,
  Recording,
  type RecordingOptions,
  type Step,
  type WorldConfig,
} from '#/sim';

/** What is to be done to the run: after so many events, or at a time where it does not matter which have passed. */
export interface Due {
  readonly index: number | null;
  readonly at: Micros;
  readonly command: Command;
}

/** A page can take so many events at once before anybody notices. */
export const MOST_EVENTS_AT_OPENING = 40_000;

export class StoppableRecording extends Recording {
  /** By branch. Not there while a run is made from its steps: one that cannot be done then is its maker's to hear of. */
  private readonly stopped: Map<number, string> | undefined = new Map();
  /** What is still to be done on the first branch, the next first. */
  private due: readonly Due[] = [];
  /** Whether that is being done now. */
  private doing = false;
  /** How many things done by time could not be done any more. */
  leftOut = 0;

  constructor(
    config: WorldConfig,
    protocol: Protocol,
    { steps = [], ...options }: RecordingOptions<unknown> & { readonly steps?: readonly Step[] } = {},
  ) {
    const isSoon = (step: Step) => step.index <= MOST_EVENTS_AT_OPENING;
    super(config, protocol, { ...options, steps: steps.filter(isSoon) });
    this.due = steps.filter((step) => !isSoon(step)).filter((step) => 'command' in step);
  }

  /** Does things to the first branch as it comes to their times, the near ones at once. */
  doInTime(steps: readonly Omit<Due, 'index'>[]): void {
    this.due = steps.map(({ at, command }) => ({ index: null, at, command }));
    const last = steps.at(-1);
    if (last) this.advance(0, last.at, MOST_EVENTS_AT_OPENING);
  }

  /** Why nothing can happen after the frontier of a branch, where that is no end of the run; else null. */
  whyStopped(branch: number): string | null {
    return this.stopped?.get(branch) ?? null;
  }

  override advance(branch: number, until?: Micros, events?: number): number {
    if (!this.stopped) return super.advance(branch, until, events);
    if (this.stopped.has(branch)) return this.frontier(branch);
    try {
      return branch === 0 && this.due.length > 0
        ? this.advanceDoing(until, events)
        : super.advance(branch, until, events);
    } catch (error) {
      this.stopped.set(branch, sentence(error));
      return this.frontier(branch);
    }
  }

  private advanceDoing(until = Number.MAX_SAFE_INTEGER, events = Number.MAX_SAFE_INTEGER): number {
    let left = events;
    for (let [next] = this.due; next !== undefined; [next] = this.due) {
      const { index, at } = next;
      const from = this.frontier(0);
      super.advance(0, Math.min(until, at), Math.min(left, (index ?? Number.MAX_SAFE_INTEGER) - from));
      left -= this.frontier(0) - from;
      if (left <= 0 || at > until) return this.frontier(0);
      this.doNext(next);
      left--;
    }
    return super.advance(0, until, left);
  }

  private doNext({ index, at, command }: Due): void {
    const here = this.frontier(0);
    this.due = this.due.slice(1);
    if (index !== null && here < index) throw new KernelError('The run ends before all was done to it.');
    this.doing = true;
    try {
      const { refused } = super.act(0, here, at, command);
      if (refused === null) return;
      if (index !== null) throw new KernelError(`What was done to this run cannot be done again. ${refused}`);
      this.leftOut++;
    } finally {
      this.doing = false;
    }
  }

  override nextAt(branch: number): Micros | null {
    if (this.stopped?.has(branch)) return null;
    const next = super.nextAt(branch);
    const due = branch === 0 ? this.due?.[0]?.at : undefined;
    return due === undefined ? next : Math.min(next ?? due, due);
  }

  /** What is still to be done is the future of the branch: doing something else before it makes another. */
  protected override isLast(branch: number, index: number): boolean {
    return super.isLast(branch, index) && (branch !== 0 || this.doing || this.due.length === 0);
  }

  /** What the engine cannot do is refused. What it can may be the cure: the branch is tried again from there. */
  override act(branch: number, index: number, at: Micros, command: Command): Acted {
    try {
      const acted = super.act(branch, index, at, command);
      if (acted.refused === null) this.stopped?.delete(acted.branch);
      return acted;
    } catch (error) {
      return { branch, index, refused: sentence(error) };
    }
  }
}

const sentence = (error: unknown): string => (error instanceof Error ? error.message : String(error));
