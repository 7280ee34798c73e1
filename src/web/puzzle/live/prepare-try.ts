/** Simulates and judges a try once, and sets its player where playback starts. */

import { getStartUs } from '#/course/puzzles/fault-spans';
import type { Judge } from '#/course/puzzles/judge';
import { findKeyMoment, type KeyMoment } from '#/course/puzzles/key-moment';
import { judgeTry, type LiveResult, setUpTry } from '#/course/puzzles/live';
import type { LiveMove } from '#/course/puzzles/live-moves';
import { findChartEnd } from '#/course/puzzles/timed-ending';
import type { LiveSystem } from '#/course/schema/live-system';
import type { ProtocolModule } from '#/engine/contracts';
import type { RunSetup } from '#/engine/runs/record-run';
import type { Entry, Micros } from '#/engine/sim';
import type { Player } from '#/web/player';
import { createTimedPlayer } from '../playback/create-timed-player';
import type { Cue } from './live-machine';

/** A hold lasts for the first of these, or for as long as its line takes to read. */
const MIN_HOLD_MS = 3_000;
const READING_MS_PER_CHARACTER = 80;
/** In playback time: how long before the first change a replay starts. */
const LEAD_IN_MS = 1_000;
/** In playback time: how long a run keeps its speed after its last effect. */
const TAIL_SECONDS = 1.5;

export interface TryInput {
  readonly system: LiveSystem;
  readonly module: ProtocolModule;
  readonly moves: readonly LiveMove[];
  readonly cue: Cue;
  readonly isPreview: boolean;
  readonly getResult?: ((judge: Judge) => LiveResult) | undefined;
}

export interface PreparedTry {
  readonly setup: RunSetup;
  readonly player: Player;
  /** Of the whole run. */
  readonly judge: Judge;
  /** True for a healthy system without moves, which has no result. */
  readonly isUntouched: boolean;
  readonly result: LiveResult | null;
  /** Null during a drag, which it would slow. */
  readonly keyMoment: KeyMoment | null;
  /** Where playback ends, or null for the end of the run. */
  readonly stopUs: Micros | null;
}

/** Returns when a run first differs from the one before. It doesn't count where a moved fault used to be. */
function findFirstChangeUs(trace: readonly Entry[], previous: readonly Entry[]): Micros {
  const toKey = ({ at, type, node }: Entry) => `${at} ${type} ${node}`;
  const [keys, previousKeys] = [new Set(trace.map(toKey)), new Set(previous.map(toKey))];
  const added = trace.find((entry) => !previousKeys.has(toKey(entry)));
  const missing = previous.find((entry) => entry.type === 'delivered' && !keys.has(toKey(entry)));
  return Math.min(added?.at ?? Infinity, missing?.at ?? Infinity);
}

export function prepareTry({ system, module, moves, cue, isPreview, getResult }: TryInput): PreparedTry {
  const setup = setUpTry(system, module, moves);
  const player = createTimedPlayer(setup, module, cue.atUs);
  const run = player.finishedRun();
  const judge = judgeTry(system, module, moves, { setup, run });
  const isUntouched = !system.hasOwnFaults && moves.every(({ type }) => type === 'moment');
  const result = getResult && !isUntouched ? getResult(judge) : null;
  const chartEndUs =
    system.chart && result && !player.store.getState().hasEnded ? findChartEnd(run, setup.scenario) : null;
  // Only the run's own last frame marks lasting harm.
  const stopUs = chartEndUs === null || player.finalResult().status === 'violated' ? null : chartEndUs;
  const endUs = Math.min(stopUs ?? Infinity, player.endUs);
  const moment = isPreview ? null : findKeyMoment(result?.source?.keyMoment, setup, judge);
  const keyMoment = moment && moment.atUs < endUs ? moment : null;
  if (keyMoment && result?.isWon)
    player.holdOnceAt(
      keyMoment.atUs,
      Math.max(MIN_HOLD_MS, READING_MS_PER_CHARACTER * keyMoment.text.length),
    );
  if (result && !cue.showsResult) {
    // The verdict shouldn't wait long for messages that change nothing any more, or that lie beyond a fixed axis.
    const axisEndUs = (system.hasFixedFaults && system.faultWindow?.toUs) || Infinity;
    const decidedUs = Math.max(Math.min(run.history.at(-1)?.at ?? endUs, axisEndUs), keyMoment?.atUs ?? 0);
    player.fastForwardFrom(decidedUs + TAIL_SECONDS * setup.scenario.playbackUsPerSecond);
  }
  if (cue.previousTrace && !isUntouched) {
    const { msAt, timeAt } = player.timeScale();
    const changeUs = Math.min(findFirstChangeUs(run.trace, cue.previousTrace), keyMoment?.atUs ?? endUs);
    player.seek(Math.max(getStartUs(setup.scenario), timeAt(msAt(changeUs) - LEAD_IN_MS)));
  }
  return { setup, player, judge, isUntouched, result, keyMoment, stopUs };
}
