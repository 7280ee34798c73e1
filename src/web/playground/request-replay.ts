/** Replays one request under one design. A run keeps no past moments, so the session is simulated again. */

import { sort, sum } from 'd3-array';
import { type Narration, narrateLanes } from '#/course/playground/narrate-lanes';
import type { Playground } from '#/course/playground/playground';
import { readLanes } from '#/course/playground/read-lanes';
import type { EndlessRun, KeptOutcome, Moment } from '#/engine/running/endless-run';
import { getMessageKey } from '#/engine/running/message-key';
import type { RunningSystem, SliderValues } from '#/engine/running/running-system';
import { type Change, Session } from '#/engine/running/session';
import type { Entry, Micros } from '#/engine/sim';
import { RunSource } from './run-source';

/** Something that the learner did, and the sliders' values afterwards. */
export interface LoggedChange {
  readonly atUs: Micros;
  readonly change: Change;
  readonly values: SliderValues;
}

/** After about this many events, the page gets a frame. */
const SLICE_EVENTS = 2_000;
/** How long the way from one sentence to the next takes. */
const MOVE_MS = 900;

/** Plays a session again, and returns one design's moments at some ascending times. It yields between slices. */
function* recordMoments(
  { system, rows }: Playground,
  log: readonly LoggedChange[],
  row: number,
  timesUs: readonly Micros[],
): Generator<void, Moment[]> {
  const session = new Session(system, rows);
  const moments: Moment[] = [];
  let changeCount = 0;
  let yieldedCount = 0;
  for (const toUs of timesUs) {
    for (
      let next = log[changeCount];
      session.nowUs < toUs || (next && next.atUs <= toUs);
      next = log[changeCount]
    ) {
      session.advance(Math.min(toUs, next?.atUs ?? Infinity, session.nowUs + system.gapUs));
      if (next?.atUs === session.nowUs) session.apply((log[changeCount++] as LoggedChange).change);
      const eventCount = sum(session.runs, ({ index }) => index);
      if (eventCount < yieldedCount + SLICE_EVENTS) continue;
      yieldedCount = eventCount;
      yield;
    }
    session.advance(toUs);
    moments.push((session.runs[row] as EndlessRun).getMoment());
  }
  return moments;
}

export class RequestReplay {
  readonly source: RunSource;
  atUs: Micros;
  /** The index of the sentence on screen. */
  index = 0;
  private moment: Moment;
  private usPerMs = 0;

  constructor(
    system: RunningSystem,
    readonly narration: readonly Narration[],
    private readonly moments: readonly Moment[],
    entries: readonly Entry[],
  ) {
    this.moment = moments[0] as Moment;
    this.atUs = this.moment.view.at;
    const keys = new Set(entries.flatMap((entry) => (entry.type === 'sent' ? getMessageKey(entry) : [])));
    // Other requests would hide this one.
    const drawMessage: RunningSystem['scene']['drawMessage'] = (message, run) =>
      keys.has(getMessageKey(message as Parameters<typeof getMessageKey>[0]))
        ? (system.scene.drawMessage(message, run) ?? {})
        : null;
    this.source = new RunSource(
      { ...system, scene: { ...system.scene, drawMessage } },
      {
        getMoment: () => this.moment,
        entries: sort(new Set(entries), ({ id }) => id),
        faults: moments.at(-1)?.faults ?? [],
      },
    );
  }

  get isMoving(): boolean {
    return this.atUs < this.targetUs;
  }

  private get targetUs(): Micros {
    return this.narration[this.index]?.atUs ?? this.atUs;
  }

  /** Goes to a sentence. Only the way forwards can be animated. */
  select(index: number, isAnimated: boolean): void {
    this.index = index;
    this.usPerMs = (this.targetUs - this.atUs) / MOVE_MS;
    this.seek(isAnimated && this.isMoving ? this.atUs : this.targetUs);
  }

  playFrame(elapsedMs: number): void {
    this.seek(Math.min(this.targetUs, this.atUs + elapsedMs * this.usPerMs));
  }

  private seek(atUs: Micros): void {
    this.atUs = atUs;
    this.moment = this.moments.findLast(({ view }) => view.at <= atUs) ?? (this.moments[0] as Moment);
    this.source.follow(atUs, this.isMoving ? 'playing' : 'paused');
  }
}

/** Prepares the replay of an outcome of the live run, in slices. */
export function* prepareReplay(
  playground: Playground,
  log: readonly LoggedChange[],
  row: number,
  run: EndlessRun,
  outcome: KeptOutcome,
): Generator<void, RequestReplay> {
  const explanation = outcome.explain();
  const { diagram, fromUs } = readLanes(playground.system, run, explanation);
  const toUs = outcome.moment.view.at;
  const eventsUs = [...explanation.entries, ...explanation.marks]
    .map(({ at }) => at)
    .filter((at) => at <= toUs);
  const moments = yield* recordMoments(
    playground,
    log,
    row,
    sort(new Set([Math.min(fromUs, toUs), ...eventsUs])),
  );
  return new RequestReplay(playground.system, narrateLanes(diagram, toUs), moments, explanation.entries);
}
